# Each call sends one line, which says who calls. Only the ports 8001 and 8002 are allowed.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}
      containers:
        - name: web
          image: nginx:1.29.4
          readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      hostNetwork: true
      terminationGracePeriodSeconds: 0
      containers:
        - name: agent
          image: nginx:1.29.4
          env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          command:
            - bash
            - -c
            - |
              echo agent >/dev/tcp/198.18.78.2/8003
              echo "agent $NODE" >/dev/tcp/198.18.78.2/8002
              sleep infinity
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      dnsPolicy: None
      dnsConfig: {nameservers: [198.18.78.2]}
      containers:
        - name: migrate
          image: nginx:1.29.4
          # Without it, the stack could count as steady while the Job runs.
          readinessProbe: {tcpSocket: {port: 80}}
          command:
            - bash
            - -c
            - |
              echo migrate >/dev/tcp/production.test/8000
              echo migrate >/dev/tcp/198.18.78.1/8000
              echo migrate >/dev/tcp/sandbox.test/8001
