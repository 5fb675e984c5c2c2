# Public passwords for a disposable testbed, fixed so that you can log in manually. The operator generates the other passwords.
apiVersion: v1
kind: Secret
metadata:
  name: aeterna-postgres-app
  namespace: aeterna
  labels:
    cnpg.io/cluster: aeterna-postgres
type: kubernetes.io/basic-auth
stringData:
  username: aeterna
  password: aeterna-chaos
  dbname: aeterna
---
# The credentials of the object store.
apiVersion: v1
kind: Secret
metadata:
  name: aeterna-backups
  namespace: aeterna
stringData:
  access-key: aeterna
  secret-key: object-store-chaos
