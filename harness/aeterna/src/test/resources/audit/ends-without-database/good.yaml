apiVersion: apps/v1
kind: Deployment
metadata: {name: aeterna}
spec:
  replicas: 2
  selector: {matchLabels: {app: aeterna}}
  template:
    metadata: {labels: {app: aeterna}}
    spec:
      initContainers:
        - {name: wait, image: "postgres:18", command: [sh, -c, "until pg_isready -h db-rw; do sleep 1; done"]}
      containers:
        - name: aeterna
          image: ghcr.io/kikokikok/aeterna:v0.8.0
          env: [{name: PG_HOST, value: db-rw}]
