apiVersion: v1
kind: Service
metadata: {name: blobs}
spec:
  selector: {app: blobs}
  ports: [{name: http, port: 8080}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: blobs}
spec:
  serviceName: blobs
  replicas: 3
  selector: {matchLabels: {app: blobs}}
  template:
    metadata: {labels: {app: blobs}}
    spec:
      containers:
        - name: blobs
          image: blobs:dev
          ports: [{containerPort: 8080}]
          readinessProbe: {httpGet: {path: /healthz, port: 8080}}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, hostPath: {path: /srv/blobs, type: DirectoryOrCreate}}]
