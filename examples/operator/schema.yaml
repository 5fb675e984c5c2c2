# Runs once, after the Cluster is Ready.
apiVersion: batch/v1
kind: Job
metadata:
  name: schema
spec:
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: psql
          image: ghcr.io/cloudnative-pg/postgresql:18.7-minimal-trixie
          command: [psql, $(DATABASE), -c, "create table if not exists orders (id bigint primary key)"]
          env:
            - name: DATABASE
              valueFrom:
                secretKeyRef: {name: db-app, key: uri}
