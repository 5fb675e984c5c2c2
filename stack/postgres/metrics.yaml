# The database metrics that each instance serves on port 9187: only those that the alerts need, under the operator's names. The full
# default set uses 4 % of a CPU per instance at this scrape rate, and exceeds the scrape timeout on a busy host.
apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna-postgres-metrics
  namespace: aeterna
  labels:
    cnpg.io/cluster: aeterna-postgres
    cnpg.io/reload: ""
data:
  queries: |
    pg_replication:
      query: |
        SELECT pg_catalog.pg_is_in_recovery() AS in_recovery,
          EXISTS (SELECT FROM pg_catalog.pg_stat_wal_receiver) AS is_wal_receiver_up
      metrics:
        - in_recovery: {usage: GAUGE, description: Whether the instance is a standby}
        - is_wal_receiver_up: {usage: GAUGE, description: Whether the WAL receiver is connected}
    pg_stat_replication:
      primary: true
      query: |
        SELECT application_name,
          coalesce(pg_catalog.max(pg_catalog.pg_wal_lsn_diff(pg_catalog.pg_current_wal_lsn(), replay_lsn)), 0) AS replay_diff_bytes
        FROM pg_catalog.pg_stat_replication GROUP BY application_name
      metrics:
        - application_name: {usage: LABEL, description: The standby}
        - replay_diff_bytes: {usage: GAUGE, description: Bytes of WAL that the standby has not replayed}
    # Not one of the operator's default queries. PostgreSQL 18 moved these statistics to another view.
    wal_sync:
      runonserver: "<18.0.0"
      query: SELECT wal_sync AS count, wal_sync_time AS milliseconds FROM pg_catalog.pg_stat_wal
      metrics: &wal_sync
        - count: {usage: COUNTER, description: Number of WAL syncs}
        - milliseconds: {usage: COUNTER, description: Total time spent on WAL syncs}
    wal_sync_since_18:
      name: wal_sync
      runonserver: ">=18.0.0"
      query: |
        SELECT pg_catalog.sum(fsyncs) AS count, pg_catalog.sum(fsync_time) AS milliseconds
        FROM pg_catalog.pg_stat_io WHERE object OPERATOR(pg_catalog.=) 'wal'
      metrics: *wal_sync
