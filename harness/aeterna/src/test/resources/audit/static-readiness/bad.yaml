apiVersion: apps/v1
kind: Deployment
metadata: {name: aeterna}
spec:
  replicas: 2
  selector: {matchLabels: {app: aeterna}}
  template:
    metadata: {labels: {app: aeterna}}
    spec:
      containers:
        - name: aeterna
          image: ghcr.io/kikokikok/aeterna:v0.8.0
          readinessProbe: {httpGet: {port: 8080, path: /health}}  # <- here
