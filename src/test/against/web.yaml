# One replica, so that clients wait for its replacement. against.sh changes the initial delay of a copy.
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
          image: nginx:1.29.4
          readinessProbe:
            httpGet: {path: /, port: 80}
            initialDelaySeconds: 0
            periodSeconds: 1
          resources:
            requests: {cpu: 20m, memory: 16Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  ports:
    - port: 80
