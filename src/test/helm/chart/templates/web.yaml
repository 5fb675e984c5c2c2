apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata:
      annotations:
      labels: {app: web, version: {{ .Values.version }}}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
        - name: web
          image: nginx:1.29.4
          env:
            - {name: GIVEN, valueFrom: {secretKeyRef: {name: login, key: password}}}
            - {name: STORED, valueFrom: {configMapKeyRef: {name: database, key: password}}}
          readinessProbe: {exec: {command: [sh, -c, 'test "$GIVEN" = "$STORED"']}, periodSeconds: 2}
          lifecycle: {preStop: {sleep: {seconds: 2}}}
