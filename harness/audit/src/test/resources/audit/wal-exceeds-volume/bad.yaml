apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db}
spec:
  instances: 3
  storage: {size: 20Gi}
  walStorage: {size: 1Gi}
  postgresql: {parameters: {max_wal_size: 4GB, wal_keep_size: 2GB}}   # <- here
