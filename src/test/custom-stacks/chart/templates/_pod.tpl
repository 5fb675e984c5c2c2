{{- define "pod" -}}
containers:
  - name: nginx
    image: {{ .Values.image }}
    ports:
      - {name: http, containerPort: 80}
    readinessProbe:
      httpGet: {path: /, port: http}
      periodSeconds: 2
    lifecycle:
      preStop:
        # Endpoints forget a pod in a second or two: it serves until then.
        exec: {command: [sleep, "3"]}
    resources:
      requests: {cpu: 10m, memory: 16Mi}
{{- end -}}
