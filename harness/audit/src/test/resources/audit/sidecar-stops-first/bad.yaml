apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}
      containers:
        - name: web
          image: example/api:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 100m, memory: 256Mi}}
          readinessProbe: {httpGet: {path: "/ready", port: 8080}}
          lifecycle: {preStop: {sleep: {seconds: 10}}}
          env: [{name: DB_HOST, value: 127.0.0.1}]
        - name: sql-proxy   # <- here
          image: gcr.io/cloud-sql-connectors/cloud-sql-proxy:2.14.0
          resources: {requests: {cpu: 100m, memory: 256Mi}}
          args: ["--port=5432", "demo:region:db"]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 8080}]}
