apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: aeterna-chaos/busybox
          command: [sh, -c, "echo column already exists; exit 3"]
