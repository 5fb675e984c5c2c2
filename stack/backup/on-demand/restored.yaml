# Restores the database to ${restore.time} from the object store, as a separate Cluster. The original Cluster does not have to exist.
# This manifest is applied on demand. Delete the Cluster to clean up.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: ${restore.name}
  namespace: aeterna
  annotations:
    # The restored Cluster must not write WAL to the archive.
    cnpg.io/skipWalArchiving: enabled
spec:
  instances: 1
  imageName: "${image.real.postgres}"
  imagePullPolicy: IfNotPresent
  bootstrap:
    recovery:
      source: origin
      recoveryTarget:
        targetTime: "${restore.time}"
  externalClusters:
    - name: origin
      plugin:
        name: barman-cloud.cloudnative-pg.io
        parameters:
          barmanObjectName: aeterna-backups
          serverName: aeterna-postgres
  storage:
    size: ${postgres.storage}
  resources:
    requests:
      cpu: 20m
      memory: 96Mi
