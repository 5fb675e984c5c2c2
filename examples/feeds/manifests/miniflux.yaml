apiVersion: v1
kind: Secret
metadata:
  name: miniflux-admin
stringData:
  username: admin
  password: only-for-a-testbed
---
# Migrations run once, in a Job. If two replicas run them concurrently, they leave an incomplete schema that a restart cannot repair.
apiVersion: batch/v1
kind: Job
metadata:
  name: migrations
spec:
  backoffLimit: 100
  template:
    spec:
      restartPolicy: OnFailure
      containers:
        - name: migrations
          image: miniflux/miniflux:2.3.6
          command: [/usr/bin/miniflux, -migrate]
          env:
            - {name: DATABASE_PASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}
            - {name: DATABASE_URL, value: "postgres://miniflux:$(DATABASE_PASSWORD)@database/miniflux?sslmode=disable"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: miniflux
spec:
  replicas: 2
  selector:
    matchLabels: {app: miniflux}
  template:
    metadata:
      labels: {app: miniflux}
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: miniflux}
      containers:
        - name: miniflux
          image: miniflux/miniflux:2.3.6
          env:
            - {name: CREATE_ADMIN, value: "1"}
            - {name: ADMIN_USERNAME, valueFrom: {secretKeyRef: {name: miniflux-admin, key: username}}}
            - {name: ADMIN_PASSWORD, valueFrom: {secretKeyRef: {name: miniflux-admin, key: password}}}
            - {name: DATABASE_PASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}
            - {name: DATABASE_URL, value: "postgres://miniflux:$(DATABASE_PASSWORD)@database/miniflux?sslmode=disable"}
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            httpGet: {path: /healthcheck, port: http}
            periodSeconds: 2
          resources:
            requests: {cpu: 50m, memory: 64Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: miniflux
spec:
  selector: {app: miniflux}
  ports:
    - {port: 8080, targetPort: http}
