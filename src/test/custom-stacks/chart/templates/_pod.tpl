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
        # Keep serving until the pod is removed from the Service's endpoints, which takes 1 to 2 s.
        exec: {command: [sleep, "3"]}
    resources:
      requests: {cpu: 10m, memory: 16Mi}
{{- end -}}
