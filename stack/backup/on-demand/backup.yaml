# An on-demand base backup, in addition to the scheduled ones.
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  name: ${backup.name}
  namespace: aeterna
spec:
  cluster:
    name: aeterna-postgres
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
