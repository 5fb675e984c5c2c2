apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-keeper
spec:
  serviceName: {{ .Release.Name }}-keeper
  podManagementPolicy: Parallel
  replicas: {{ .Values.keepers }}
  selector:
    matchLabels: {app: keeper}
  template:
    metadata:
      labels: {app: keeper}
    spec:
      {{- include "pod" . | nindent 6 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-keeper
spec:
  selector: {app: keeper}
  ports:
    - {port: 80, targetPort: http}
---
# The usual holder format of leader election with client-go: the pod name and a unique id.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: {{ .Release.Name }}-keeper
spec:
  holderIdentity: {{ .Release.Name }}-keeper-1_4f2c9a7e
