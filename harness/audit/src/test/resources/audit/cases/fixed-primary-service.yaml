apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  replicas: 3
  serviceName: store-peers
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers:
        - name: redis
          image: redis:8.8.0
          command: [sh, -c, 'case $HOSTNAME in *-0) exec redis-server --protected-mode no;; *) exec redis-server --protected-mode no --replicaof store 6379;; esac']
          ports: [{containerPort: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec:
  selector: {app: store, statefulset.kubernetes.io/pod-name: store-0}
  ports: [{port: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: store-peers}
spec:
  clusterIP: None
  selector: {app: store}
  ports: [{port: 6379}]
