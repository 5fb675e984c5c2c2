# A second API endpoint, for partners: two TCP proxies on the worker nodes. It is deployed only by profiles that list it under
# `components`.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aeterna-partner-gateway
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-partner-gateway
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-partner-gateway
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna-partner-gateway
        # The label that the API's NetworkPolicy allows.
        role: api-gateway
    spec:
      terminationGracePeriodSeconds: 5
      automountServiceAccountToken: false
      securityContext:
        runAsUser: 10001
        runAsNonRoot: true
      # Honor excludes failed and cordoned nodes from the skew, so pods can still be scheduled during a zone outage.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: aeterna-partner-gateway
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${stateless.evictAfterSeconds}
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${stateless.evictAfterSeconds}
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
              cpu: 20m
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
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aeterna-partner-gateway
  namespace: aeterna
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-partner-gateway
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-partner-gateway
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-partner-gateway
spec:
  type: NodePort
  selector:
    app.kubernetes.io/name: aeterna-partner-gateway
  ports:
    - name: http
      port: 8080
      targetPort: http
      nodePort: 30081
