apiVersion: v1
kind: ServiceAccount
metadata:
  name: aeterna-dragonfly-operator
  namespace: aeterna
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: aeterna-dragonfly-operator
  namespace: aeterna
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch]
  - apiGroups: [""]
    resources: [pods/status]
    verbs: [patch]
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [aeterna-dragonfly]
    verbs: [get, patch]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create, get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: aeterna-dragonfly-operator
  namespace: aeterna
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: aeterna-dragonfly-operator
subjects:
  - kind: ServiceAccount
    name: aeterna-dragonfly-operator
    namespace: aeterna
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aeterna-dragonfly-operator
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-dragonfly-operator
spec:
  replicas: ${cache.operatorReplicas}
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-dragonfly-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna-dragonfly-operator
    spec:
      serviceAccountName: aeterna-dragonfly-operator
      terminationGracePeriodSeconds: 10
      securityContext:
        runAsUser: 65532
        runAsNonRoot: true
      # Honor: a failed zone must not count as an empty domain, or the last pod could not be scheduled.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: aeterna-dragonfly-operator
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: node-role.kubernetes.io/control-plane
                    operator: DoesNotExist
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
        - name: operator
          image: "${image.dragonfly-operator}"
          imagePullPolicy: IfNotPresent
          args:
            - --namespace=aeterna
            - --stateful-set=aeterna-dragonfly
            - --selector=app=aeterna-dragonfly
            - --lease=aeterna-dragonfly-operator
            - --lease-duration=${cache.operatorLeaseSeconds}s
            - --retry=${cache.operatorRetrySeconds}s
            - --patience=${cache.patienceSeconds}s
          ports:
            - name: health
              containerPort: 8081
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          resources:
            requests:
              cpu: 10m
              memory: 32Mi
            limits:
              memory: 128Mi
          readinessProbe:
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 5
            timeoutSeconds: 2
          livenessProbe:
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aeterna-dragonfly-operator
  namespace: aeterna
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-dragonfly-operator
