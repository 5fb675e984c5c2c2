# Barman needs 0.5 s of CPU time to start, and a failover waits for about a dozen calls. These two programs keep it loaded in the
# plugin's sidecar. The Cluster mounts them (projectedVolumeTemplate), and the ObjectStore puts them on the sidecar's PATH.
apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna-barman-resident
  namespace: aeterna
data:
  client.py: ${file:resident/client.py}
  server.py: ${file:resident/server.py}
---
# The destination of WAL files and base backups. The Cluster refers to it in spec.plugins.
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
      # No retries in the S3 client: the archiver, backups and standby recovery all retry on their own.
      - name: AWS_MAX_ATTEMPTS
        value: "1"
      # Each call makes the sidecar decode the whole Cluster, so it would spend much of a failover collecting garbage.
      - name: GOGC
        value: "400"
      - name: GOMAXPROCS
        value: "1"
      # The resident Barman client comes first, then the directories of the upstream image and of the offline image.
      - name: PATH
        value: /projected/barman:/venv/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    # A failover waits for this sidecar several times: to archive the old primary's last WAL, and for the standby's archive queries
    # before promotion. With a CPU request of 10m, each call takes 2 to 7 s on a busy node instead of 1 s.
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
  # CloudNativePG's schedule starts with a seconds field. Times are UTC.
  schedule: "0 ${backup.schedule}"
  # Takes a first backup immediately. Otherwise no restore would be possible until the next day.
  immediate: true
  cluster:
    name: aeterna-postgres
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  backupOwnerReference: cluster
