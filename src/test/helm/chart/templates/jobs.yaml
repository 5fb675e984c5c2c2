apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 0
      containers:
        - name: migrate
          image: busybox:1.37.0
          command: [sh, -c, {{ ternary .Values.migration "true" .Release.IsUpgrade | quote }}]
---
# Its template is immutable, but in production it has expired before an upgrade.
apiVersion: batch/v1
kind: Job
metadata: {name: warm-up}
spec:
  ttlSecondsAfterFinished: 5
  template:
    spec:
      restartPolicy: Never
      containers: [{name: warm-up, image: "busybox:1.37.0", command: [echo, {{ .Values.version | quote }}]}]
---
# Its name differs from that in `helm template`.
apiVersion: helm.test/v1
kind: Note
metadata: {name: {{ if lookup "v1" "Namespace" "" .Release.Namespace }}installed{{ else }}rendered{{ end }}}
{{- if .Values.claim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: spare}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}
{{- end }}
