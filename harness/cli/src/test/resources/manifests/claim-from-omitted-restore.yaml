apiVersion: volsync.backube/v1alpha1
kind: ReplicationDestination
metadata: {name: notes-restore}
spec:
  trigger: {manual: once}
  restic: {repository: notes-backup, copyMethod: Snapshot, capacity: 1Gi, accessModes: [ReadWriteOnce]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: notes}
spec:
  accessModes: [ReadWriteOnce]
  dataSourceRef: {apiGroup: volsync.backube, kind: ReplicationDestination, name: notes-restore}
  resources: {requests: {storage: 1Gi}}
---
apiVersion: v1
kind: Service
metadata: {name: notes}
spec: {selector: {app: notes}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: notes}}
  template:
    metadata: {labels: {app: notes}}
    spec:
      containers:
        - name: notes
          image: nginx:1.29.4
          readinessProbe: {httpGet: {path: /, port: 80}}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: notes}}]
