# Exposes the state of Kubernetes objects as metrics.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aeterna-kube-state-metrics
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-kube-state-metrics
    app.kubernetes.io/component: monitoring
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-kube-state-metrics
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna-kube-state-metrics
        app.kubernetes.io/component: monitoring
    spec:
      serviceAccountName: aeterna-kube-state-metrics
      terminationGracePeriodSeconds: 5
      securityContext:
        runAsUser: 65534
        runAsGroup: 65534
        runAsNonRoot: true
      # Not under test. It runs on the control plane node, so it observes every fault and is hit by none.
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
        - name: kube-state-metrics
          image: "${image.kube-state-metrics}"
          imagePullPolicy: IfNotPresent
          # Watches only the resources that the alerts use.
          args:
            - --port=8080
            - --telemetry-port=8081
            - --resources=deployments,endpointslices,horizontalpodautoscalers,nodes,poddisruptionbudgets,pods,statefulsets
          ports:
            - name: http
              containerPort: 8080
            - name: telemetry
              containerPort: 8081
          resources:
            requests:
              cpu: 20m
              memory: 32Mi
            limits:
              memory: 128Mi
          readinessProbe:
            httpGet:
              path: /readyz
              port: telemetry
            periodSeconds: 2
            timeoutSeconds: 2
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-kube-state-metrics
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-kube-state-metrics
    app.kubernetes.io/component: monitoring
spec:
  selector:
    app.kubernetes.io/name: aeterna-kube-state-metrics
  ports:
    - name: http
      port: 8080
      targetPort: http
