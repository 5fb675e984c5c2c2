apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  strategy: {type: Recreate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: aeterna-chaos-app:dev
          ports: [{containerPort: 8080}]
          env: [{name: BACKEND_URL, value: "http://catalog:8080/v2"}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
