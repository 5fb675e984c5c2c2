# RBAC for Prometheus and kube-state-metrics. Both have read-only access.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: aeterna-prometheus
  namespace: aeterna
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aeterna-prometheus
rules:
  # Authorizes scraping the kubelets' metrics.
  - apiGroups: [""]
    resources: [nodes/metrics]
    verbs: [get]
  # Needed for target discovery.
  - apiGroups: [""]
    resources: [pods, nodes]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: aeterna-prometheus
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: aeterna-prometheus
subjects:
  - kind: ServiceAccount
    name: aeterna-prometheus
    namespace: aeterna
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: aeterna-kube-state-metrics
  namespace: aeterna
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: aeterna-kube-state-metrics
rules:
  - apiGroups: [""]
    resources: [pods, nodes]
    verbs: [list, watch]
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    verbs: [list, watch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: aeterna-kube-state-metrics
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: aeterna-kube-state-metrics
subjects:
  - kind: ServiceAccount
    name: aeterna-kube-state-metrics
    namespace: aeterna
