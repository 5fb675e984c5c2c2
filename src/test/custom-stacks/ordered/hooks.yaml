# As `helm template` prints a chart's hooks.
apiVersion: batch/v1
kind: Job
metadata:
  name: check
  annotations: {helm.sh/hook: pre-install, helm.sh/hook-weight: "5", helm.sh/hook-delete-policy: hook-succeeded}
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 0
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: installer
      containers:
        - name: check
          image: aeterna-chaos/busybox
          command: [sh, -c, 'test "$text" = hello && wget -q -O /dev/null http://web.ordered-backend/']
          envFrom:
            - configMapRef: {name: greeting}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: installer
  annotations: {helm.sh/hook: pre-install, helm.sh/hook-weight: "-5", helm.sh/hook-delete-policy: hook-succeeded}
---
apiVersion: v1
kind: Pod
metadata:
  name: never-applied
  annotations: {helm.sh/hook: test}
spec:
  restartPolicy: Never
  containers:
    - {name: test, image: aeterna-chaos/busybox, command: ["false"]}
