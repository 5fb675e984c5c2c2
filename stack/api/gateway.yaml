# The entry point for external clients, in place of a cloud load balancer. It runs on the control plane node, which faults never target.
# It forwards TCP connections one to one, so clients see API failures unchanged. Its pods have the label that the NetworkPolicy in the
# HA requirements allows.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aeterna-gateway
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-gateway
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-gateway
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna-gateway
        role: api-gateway
    spec:
      terminationGracePeriodSeconds: 5
      automountServiceAccountToken: false
      securityContext:
        runAsUser: 10001
        runAsNonRoot: true
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: node-role.kubernetes.io/control-plane
                    operator: Exists
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
      dnsConfig:
        options:
          - name: timeout
            value: "1"
          - name: attempts
            value: "5"
      containers:
        - name: relay
          image: "${image.api}"
          imagePullPolicy: IfNotPresent
          args: [relay, --listen, ":8080", --to, "aeterna:8080", --health, ":8081"]
          ports:
            - name: http
              containerPort: 8080
            - name: health
              containerPort: 8081
          resources:
            requests:
              cpu: 200m                      # all clients pass through the gateway, so it must not stall on a busy host
              memory: 16Mi
          readinessProbe:
            httpGet:
              path: /health
              port: health
            periodSeconds: 1
            timeoutSeconds: 1
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-gateway
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-gateway
spec:
  type: NodePort
  # Local: the gateway runs on the node whose port is published, so no second hop is needed.
  externalTrafficPolicy: Local
  selector:
    app.kubernetes.io/name: aeterna-gateway
  ports:
    - name: http
      port: 8080
      targetPort: http
      nodePort: 30080
