# One replica, so that clients wait for its restart.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: nginx
          image: aeterna-chaos-rebuilt:dev
          readinessProbe:
            httpGet: {path: /, port: 80}
            periodSeconds: 1
          resources:
            requests: {cpu: 20m, memory: 16Mi}
          volumeMounts:
            - {name: state, mountPath: /state}
      volumes:
        - {name: state, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  ports:
    - port: 80
