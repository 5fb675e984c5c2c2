apiVersion: v1
kind: Secret
metadata: {name: notes}
stringData: {username: author, password: example-password}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: database}
spec:
  serviceName: database
  selector: {matchLabels: {app: database}}
  template:
    metadata: {labels: {app: database}}
    spec:
      containers:
        - name: postgres
          image: postgres:17.7
          env:
            - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: notes, key: password}}}
            - {name: PGDATA, value: /data/postgres}
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 2}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 256Mi}}}
---
apiVersion: v1
kind: Service
metadata: {name: database}
spec: {selector: {app: database}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  replicas: 2
  selector: {matchLabels: {app: notes}}
  template:
    metadata: {labels: {app: notes}}
    spec:
      containers:
        - name: notes
          image: example-notes:dev
          env:
            - {name: NOTES_PASSWORD, valueFrom: {secretKeyRef: {name: notes, key: password}}}
            - {name: SPRING_DATASOURCE_PASSWORD, value: $(NOTES_PASSWORD)}
            - {name: SPRING_SQL_INIT_MODE, value: always}
          readinessProbe: {httpGet: {path: /health, port: 8080}, periodSeconds: 2, timeoutSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: notes}
spec: {selector: {app: notes}, ports: [{name: http, port: 8080}]}
