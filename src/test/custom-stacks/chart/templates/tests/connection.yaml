# For `helm test`: no part of the stack, and it would never be Ready.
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
