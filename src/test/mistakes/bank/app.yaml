apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: aeterna-chaos-app:dev
          ports: [{containerPort: 8080}]
          env: [{name: BACKEND_URL, value: "http://rates.bank-shared:8080/"}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 8080}]
---
apiVersion: v1
kind: Namespace
metadata: {name: bank-shared}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: rates, namespace: bank-shared}
spec:
  replicas: 1
  selector: {matchLabels: {app: rates}}
  template:
    metadata: {labels: {app: rates}}
    spec:
      containers:
        - name: rates
          image: aeterna-chaos-app:dev
          ports: [{containerPort: 8080}]
          env: [{name: WARM_UP, value: "10s"}]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
---
apiVersion: v1
kind: Service
metadata: {name: rates, namespace: bank-shared}
spec:
  selector: {app: rates}
  ports: [{port: 8080}]
