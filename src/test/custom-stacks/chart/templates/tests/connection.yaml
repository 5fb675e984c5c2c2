# A `helm test` hook. It must not be deployed, because it would never become Ready.
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-connection
  annotations: {helm.sh/hook: test}
spec:
  restartPolicy: Never
  containers:
    - name: nginx
      image: {{ .Values.image }}
      command: ["false"]
