# Barman takes half a second of CPU time to start, and a failover waits for it a dozen times. These two programs keep it loaded in the plugin's
# sidecar. The Cluster mounts them (projectedVolumeTemplate), and the ObjectStore puts them on the sidecar's PATH.
apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna-barman-resident
  namespace: aeterna
data:
  client.py: ${file:resident/client.py}
  server.py: ${file:resident/server.py}
---
# Where the database's WAL and base backups go. The Cluster names it under spec.plugins.
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: aeterna-backups
  namespace: aeterna
spec:
  retentionPolicy: ${backup.retention}
  configuration:
    destinationPath: s3://aeterna-backups/
    endpointURL: http://aeterna-s3:9000
    s3Credentials:
      accessKeyId:
        name: aeterna-backups
        key: access-key
      secretAccessKey:
        name: aeterna-backups
        key: secret-key
    wal:
      compression: lz4
      archiveAdditionalCommandArgs: ["--read-timeout=${backup.ioTimeout}"]
      restoreAdditionalCommandArgs: ["--read-timeout=${backup.fetchPatience}"]
    data:
      compression: lz4
      immediateCheckpoint: true
  instanceSidecarConfiguration:
    env:
      # Once: what waits for the object store is the archiver, a backup or a standby's recovery, and all of them try again.
      - name: AWS_MAX_ATTEMPTS
        value: "1"
      # The resident Barman's client first, then the directories of upstream's image and of ours.
      - name: PATH
        value: /projected/barman:/venv/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    # A failover waits for this program several times: for the old primary's last WAL, and for what a standby must ask the archive before it
    # may lead. With a request of 10m, on a full node, each time took 2 to 7 s instead of 1.
    resources:
      requests:
        cpu: 200m
        memory: 128Mi   # the resident Barman takes about 70 MB
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: aeterna-postgres
  namespace: aeterna
spec:
  # CloudNativePG reads a field for seconds first. In UTC.
  schedule: "0 ${backup.schedule}"
  # Without a first one, no time can be restored until tomorrow.
  immediate: true
  cluster:
    name: aeterna-postgres
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  backupOwnerReference: cluster
