{{- $password := randAlphaNum 12 }}
{{- $stored := lookup "v1" "Secret" .Release.Namespace "login" }}
{{- if and $stored .Values.keepPassword }}{{ $password = b64dec $stored.data.password }}{{ end }}
apiVersion: v1
kind: Secret
metadata: {name: login}
data: {password: {{ b64enc $password | quote }}}
---
# Stands for a database, which keeps its first password.
apiVersion: v1
kind: ConfigMap
metadata: {name: database, annotations: {helm.sh/hook: pre-install}}
data: {password: {{ quote $password }}}
