apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads}
spec: {storageClassName: efs, accessModes: [ReadWriteMany], resources: {requests: {storage: 8Mi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: disk}
spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Mi}}}
---
# It serves a file that was written in another zone.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      nodeSelector: {topology.kubernetes.io/zone: zone-a}
      terminationGracePeriodSeconds: 1
      containers:
        - name: web
          image: aeterna-chaos/busybox
          command: [busybox, httpd, -f, -p, "8080", -h, /uploads]
          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2, timeoutSeconds: 5}
          volumeMounts: [{name: uploads, mountPath: /uploads}, {name: disk, mountPath: /disk}]
      volumes:
        - {name: uploads, persistentVolumeClaim: {claimName: uploads}}
        - {name: disk, persistentVolumeClaim: {claimName: disk}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: upload}
spec:
  template:
    spec:
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
      restartPolicy: OnFailure
      securityContext: {runAsUser: 1000}
      containers:
        - name: upload
          image: aeterna-chaos/busybox
          command: [sh, -c, "echo hello >/uploads/index.html"]
          volumeMounts: [{name: uploads, mountPath: /uploads}]
      volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 8080}]}
