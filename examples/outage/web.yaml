# A web server with one replica, which takes 20 seconds to become Ready.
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
      containers:
        - name: nginx
          image: nginx:1.29.4
          readinessProbe:
            httpGet: {path: /, port: 80}
            initialDelaySeconds: 20
            periodSeconds: 2
          lifecycle:
            preStop:
              exec: {command: [sleep, "4"]}  # keep serving until the Service has dropped the pod
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  ports:
    - port: 80
