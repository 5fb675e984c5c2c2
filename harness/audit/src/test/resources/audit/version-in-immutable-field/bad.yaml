apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "registry.example/web:1.4.0"}]}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels: {helm.sh/chart: web-0.7.2}  # <- here
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: migrate, image: "registry.example/web:1.4.0"}]  # <- here
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
immutable: true
data: {RELEASE: 1.4.0}  # <- here
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: web}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: web-1-4-0}  # <- here
