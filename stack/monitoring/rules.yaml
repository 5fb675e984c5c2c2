# The page's alerts ("Monitoring for HA Health", "Critical Alerts") in a form that can fire and does what their author meant, and those
# that the page's other promises need. A metric that no target exports makes an alert that never fires: `./chaos up` refuses such a rule.
apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna-prometheus-rules
  namespace: aeterna
data:
  api.yaml: |
    groups:
      - name: api
        rules:
          # The page: `kube_deployment_status_replicas_available{deployment="aeterna"} < 2` for 5m. Differs: the page's own minimum is
          # 3, so 2 is already one too few; a Deployment that is gone or renamed has no series at all, which compares with nothing
          # and would be silent; and 5m is ten times what the page allows traffic to be away.
          - alert: AeternaPodsBelowMinReplicas
            expr: |
              (kube_deployment_status_replicas_available{namespace="aeterna",deployment="aeterna"} or on() vector(0)) < ${api.minReplicas}
            for: ${monitoring.promiseFor}
            labels: {severity: critical, component: api}
            annotations: {summary: "{{ $value }} of at least ${api.minReplicas} API replicas are available"}
          # Missing on the page ("Horizontal Pod Autoscaling", checklist "HPA enabled and tested"): an autoscaler without metrics
          # is enabled and scales nothing.
          - alert: AeternaAutoscalerBlind
            expr: |
              kube_horizontalpodautoscaler_status_condition{namespace="aeterna",condition="ScalingActive",status="true"} == 0
            for: ${monitoring.slowFor}
            labels: {severity: warning, component: api}
            annotations: {summary: "the autoscaler {{ $labels.horizontalpodautoscaler }} has no metrics to scale by"}
          # Missing on the page, which has room for 3 pods on 3 nodes and lets the autoscaler ask for 10.
          - alert: PodsPending
            expr: |
              kube_pod_status_phase{namespace="aeterna",phase="Pending"} == 1
            for: ${monitoring.slowFor}
            labels: {severity: warning}
            annotations: {summary: "{{ $labels.pod }} finds no place"}
  postgres.yaml: |
    groups:
      - name: postgres
        rules:
          # The page: `cnpg_replication_lag_bytes > 1000000`. Differs: no exporter has that metric, so it never fires. What lags in
          # bytes is told by the primary, per standby; a standby that is not connected lags by nothing there, so it is missed by
          # number; and one whose receiver died says so itself, its lag in seconds being 0 then.
          - alert: PostgreSQLNotReplicating
            expr: |
              cnpg_pg_stat_replication_replay_diff_bytes{namespace="aeterna"} > ${monitoring.replicationLagBytes}
              or (cnpg_pg_replication_is_wal_receiver_up{namespace="aeterna"} == 0
                  and on(pod) cnpg_pg_replication_in_recovery{namespace="aeterna"} == 1)
              or (count(cnpg_pg_stat_replication_replay_diff_bytes{namespace="aeterna",application_name=~"aeterna-postgres-.*"})
                  or vector(0)) < ${postgres.instances} - 1
            for: ${monitoring.promiseFor}
            labels: {severity: critical, component: postgres}
            annotations: {summary: "a standby does not keep up, or is not there"}
          # Missing on the page ("Failover Behavior: promotion within 30 seconds"): fires when that promise is broken.
          - alert: PostgreSQLWithoutPrimary
            expr: |
              absent(cnpg_pg_replication_in_recovery{namespace="aeterna"} == 0)
            for: ${monitoring.promiseFor}
            labels: {severity: critical, component: postgres}
            annotations: {summary: "no instance of PostgreSQL takes writes"}
          # Missing on the page: a former primary that does not know that it is one.
          - alert: PostgreSQLTwoPrimaries
            expr: |
              count(cnpg_pg_replication_in_recovery{namespace="aeterna"} == 0) > 1
            for: ${monitoring.soonFor}
            labels: {severity: critical, component: postgres}
            annotations: {summary: "{{ $value }} instances of PostgreSQL say that they are the primary"}
          - alert: PostgreSQLInstanceDown
            expr: |
              cnpg_collector_up{namespace="aeterna"} == 0 or up{namespace="aeterna",job="postgres"} == 0
            for: ${monitoring.promiseFor}
            labels: {severity: warning, component: postgres}
            annotations: {summary: "{{ $labels.pod }} does not answer"}
  qdrant.yaml: |
    groups:
      - name: qdrant
        rules:
          # The page: `qdrant_cluster_peers_total < 3`. Differs: the metric has that prefix only where Qdrant is told so, and counts the peers that
          # were ever taken in, so that it stays 3 with two of them dead. Who answers is counted instead, and what the others know of
          # replicas that are behind.
          - alert: QdrantClusterDegraded
            expr: |
              (sum(up{namespace="aeterna",job="qdrant"}) or vector(0)) < ${qdrant.peers}
              or max(qdrant_collection_dead_replicas{namespace="aeterna"}) > 0
            for: ${monitoring.promiseFor}
            labels: {severity: critical, component: qdrant}
            annotations: {summary: "a peer is away, or a replica is behind"}
  cache.yaml: |
    groups:
      - name: cache
        rules:
          # Missing on the page ("Dragonfly Cache: primary + replica"). The Service leads to the primary alone: with no pod behind it
          # nothing is cached, however many instances are Ready.
          - alert: CacheWithoutPrimary
            expr: |
              absent(kube_endpointslice_endpoints{namespace="aeterna",endpointslice=~"aeterna-dragonfly-[a-z0-9]{5}",ready="true"})
            for: ${monitoring.promiseFor}
            labels: {severity: critical, component: cache}
            annotations: {summary: "the cache has no primary"}
          - alert: CacheWithoutReplica
            expr: |
              (kube_statefulset_status_replicas_ready{namespace="aeterna",statefulset="aeterna-dragonfly"} or on() vector(0)) < ${cache.instances}
            for: ${monitoring.promiseFor}
            labels: {severity: warning, component: cache}
            annotations: {summary: "{{ $value }} of ${cache.instances} cache instances are ready"}
  opal.yaml: |
    groups:
      - name: opal
        rules:
          # Missing on the page ("OPAL Authorization Server: minimum 2 for HA").
          - alert: OpalServersBelowMinReplicas
            expr: |
              (kube_statefulset_status_replicas_ready{namespace="aeterna",statefulset="aeterna-opal-server"} or on() vector(0)) < ${opal.replicas}
            for: ${monitoring.promiseFor}
            labels: {severity: warning, component: opal}
            annotations: {summary: "{{ $value }} of ${opal.replicas} OPAL servers are ready"}
  pooler.yaml: |
    groups:
      - name: pooler
        rules:
          # Missing on the page ("Connection pooling via PgBouncer routes traffic to new primary"): the way there can be lost as well.
          - alert: PoolerBelowReplicas
            expr: |
              (kube_deployment_status_replicas_available{namespace="aeterna",deployment="aeterna-postgres-pooler-rw"} or on() vector(0)) < ${pooler.replicas}
            for: ${monitoring.promiseFor}
            labels: {severity: warning, component: pooler}
            annotations: {summary: "{{ $value }} of ${pooler.replicas} poolers are available"}
  storage.yaml: |
    groups:
      - name: storage
        rules:
          # The page: `rate(kubelet_volume_stats_available_bytes[5m]) < 10000000`. Differs: free bytes say nothing about IOPS. On an idle
          # volume they do not grow, so it fires; where they fall, rate() sees a counter that began anew, and it is silent. Nothing that Kubernetes exports tells a
          # throttled disk; the database feels one: how long it waits, on average, until a piece of its log is on disk.
          - alert: StorageIOPSThrottled
            expr: |
              rate(cnpg_wal_sync_milliseconds{namespace="aeterna"}[1m])
                / (rate(cnpg_wal_sync_count{namespace="aeterna"}[1m]) > 0) > ${monitoring.slowSyncMillis}
            for: ${monitoring.slowFor}
            labels: {severity: warning, component: postgres}
            annotations: {summary: "{{ $labels.pod }} waits {{ $value }} ms for its disk"}
          # The other thing that the page's expression may have meant ("Storage capacity vs. usage").
          # Only for file systems of up to 8 GiB. Where a volume is a directory, as on upstream's k3s and kind, the kubelet reports the
          # machine's whole disk. A nearly full laptop would then keep the stack from ever being steady.
          - alert: StorageAlmostFull
            expr: |
              kubelet_volume_stats_available_bytes{namespace="aeterna"}
                / (kubelet_volume_stats_capacity_bytes{namespace="aeterna"} <= 8589934592) < ${monitoring.leastFreeShare}
            for: ${monitoring.promiseFor}
            labels: {severity: critical}
            annotations: {summary: "{{ $labels.persistentvolumeclaim }} is almost full"}
  cluster.yaml: |
    groups:
      - name: cluster
        rules:
          # Missing on the page ("Zone Distribution").
          - alert: NodeNotReady
            expr: |
              kube_node_status_condition{condition="Ready",status="true"} == 0
            for: ${monitoring.soonFor}
            labels: {severity: critical}
            annotations: {summary: "{{ $labels.node }} is not ready, or nobody hears from it"}
          # Missing on the page ("Pod Disruption Budgets"). A budget that allows nothing although all its pods are well stops every
          # drain for ever; one that allows nothing while a node is to be emptied stops that one. CloudNativePG's over the primary alone never
          # allows anything: its operator makes another instance the primary as soon as the node is cordoned.
          - alert: DrainBlocked
            expr: |
              kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="aeterna",poddisruptionbudget!="aeterna-postgres-primary"} == 0
              and (kube_poddisruptionbudget_status_current_healthy >= kube_poddisruptionbudget_status_expected_pods
                   or kube_poddisruptionbudget_status_pod_disruptions_allowed == 0 and on() sum(kube_node_spec_unschedulable) > 0)
              and kube_poddisruptionbudget_status_expected_pods > 0
            for: ${monitoring.slowFor}
            labels: {severity: warning}
            annotations: {summary: "the budget {{ $labels.poddisruptionbudget }} allows no pod to be evicted"}
          # What is not seen raises no alarm by itself.
          - alert: TargetDown
            expr: |
              up == 0
            for: ${monitoring.slowFor}
            labels: {severity: warning}
            annotations: {summary: "{{ $labels.job }} {{ $labels.instance }} cannot be asked for its metrics"}
