# One pod per zone, allowed by the NetworkPolicy, as the source of that zone's client traffic. The harness sends requests from the pods'
# network namespaces. The pods run the gateway binary only to stay alive.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aeterna-vantage
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-vantage
  annotations:
    # Tells the manifest audit that this workload is not under test.
    aeterna.chaos/instrument: "true"
spec:
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-vantage
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna-vantage
        role: api-gateway
    spec:
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      securityContext:
        runAsUser: 10001
        runAsNonRoot: true
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: aeterna-vantage
      # The pod waits for its node, because a zone's client must not move to another zone.
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
      containers:
        - name: vantage
          image: "${image.api}"
          imagePullPolicy: IfNotPresent
          args: [relay, --listen, "127.0.0.1:8080", --to, "127.0.0.1:9", --health, "127.0.0.1:8081"]
          resources:
            requests:
              cpu: 5m
              memory: 8Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aeterna-vantage
  namespace: aeterna
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-vantage
