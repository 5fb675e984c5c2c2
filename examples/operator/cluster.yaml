# The operator creates the pods db-1 to db-3, the Service db-rw and the Secret db-app.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: db
spec:
  instances: 3
  imageName: ghcr.io/cloudnative-pg/postgresql:18.7-minimal-trixie
  smartShutdownTimeout: 0        # a stopping primary does not wait for its clients to disconnect
  postgresql:
    synchronous: {method: any, number: 1}
  probes:
    startup: {periodSeconds: 2}
    readiness: {periodSeconds: 2}
  storage:
    size: 1Gi
  resources:
    requests: {cpu: 200m, memory: 128Mi}
