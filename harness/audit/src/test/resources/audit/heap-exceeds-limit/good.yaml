apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, part: shop}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}
      containers:
        - name: web
          image: example/api:1.0
          ports: [{containerPort: 8080}]
          resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1Gi}}
          readinessProbe: {httpGet: {path: "/ready", port: 8080}}
          lifecycle: {preStop: {sleep: {seconds: 10}}}
          env: [{name: JAVA_TOOL_OPTIONS, value: -Xmx768m}]
