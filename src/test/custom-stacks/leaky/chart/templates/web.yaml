# For its first 20 s, the pod prints its generated password in its log, its probe's output and its error bodies.
# Nothing around the password marks it as one, and no client names the Secret.
apiVersion: v1
kind: Secret
metadata:
  name: login
stringData:
  password: "{{ randAlphaNum 24 }}"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: web
data:
  start: |
    #!/bin/sh
    (
      for _ in $(seq 20); do
        printf '\033[31merror\033[0m in the log with %s\n' "$LOGIN"
        sleep 1
      done
      touch /ready
    ) &
    exec nc -ll -p 8080 -e /scripts/serve
  probe: |
    #!/bin/sh
    [ -e /ready ] || { echo "in the probe with $LOGIN"; exit 1; }
  serve: |
    #!/bin/sh
    while read -r header && [ "${#header}" -gt 1 ]; do :; done
    status="200 OK" body=ready
    [ -e /ready ] || status="500 Error" body="in the body with $LOGIN"
    printf 'HTTP/1.1 %s\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s' "$status" "${#body}" "$body"
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  publishNotReadyAddresses: true
  ports: [{port: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: web
          image: busybox:1.37.0
          command: [/scripts/start]
          env:
            - name: LOGIN
              valueFrom:
                secretKeyRef: {name: login, key: password}
          readinessProbe:
            exec: {command: [/scripts/probe]}
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts:
            - {name: scripts, mountPath: /scripts}
      volumes:
        - name: scripts
          configMap: {name: web, defaultMode: 0555}
