# The alerts from Aeterna's HA requirements ("Monitoring for HA Health", "Critical Alerts"), corrected so that they fire as intended,
# and additional alerts for the other requirements. `./chaos up` rejects a rule whose metric no target exports, because it could never
# fire.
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
          # HA requirements: `kube_deployment_status_replicas_available{deployment="aeterna"} < 2` for 5m. Changed for three reasons.
          # The required minimum is 3, so 2 is already too few. A deleted or renamed Deployment has no series, so the alert would not
          # fire. 5m is ten times the allowed outage.
          - alert: AeternaPodsBelowMinReplicas
            expr: |
              (kube_deployment_status_replicas_available{namespace="aeterna",deployment="aeterna"} or on() vector(0)) < ${api.minReplicas}
            for: ${monitoring.promiseFor}
            labels: {severity: critical, component: api}
            annotations: {summary: "{{ $value }} of at least ${api.minReplicas} API replicas are available"}
          # Added for "Horizontal Pod Autoscaling" (checklist: "HPA enabled and tested"). An enabled autoscaler without metrics never
          # scales.
          - alert: AeternaAutoscalerBlind
            expr: |
              kube_horizontalpodautoscaler_status_condition{namespace="aeterna",condition="ScalingActive",status="true"} == 0
            for: ${monitoring.slowFor}
            labels: {severity: warning, component: api}
            annotations: {summary: "the autoscaler {{ $labels.horizontalpodautoscaler }} has no metrics"}
          # Added because the HA requirements allow only 3 pods on 3 nodes, but let the autoscaler request 10.
          - alert: PodsPending
            expr: |
              kube_pod_status_phase{namespace="aeterna",phase="Pending"} == 1
            for: ${monitoring.slowFor}
            labels: {severity: warning}
            annotations: {summary: "{{ $labels.pod }} cannot be scheduled"}
  postgres.yaml: |
    groups:
      - name: postgres
        rules:
          # HA requirements: `cnpg_replication_lag_bytes > 1000000`. Changed because no exporter has that metric. The primary reports
          # the lag in bytes for each standby. A disconnected standby has no lag series, so the rule also counts the standbys. A standby
          # whose WAL receiver died reports a lag of 0 s, so the rule also checks the receiver.
          - alert: PostgreSQLNotReplicating
            expr: |
              cnpg_pg_stat_replication_replay_diff_bytes{namespace="aeterna"} > ${monitoring.replicationLagBytes}
              or (cnpg_pg_replication_is_wal_receiver_up{namespace="aeterna"} == 0
                  and on(pod) cnpg_pg_replication_in_recovery{namespace="aeterna"} == 1)
              or (count(cnpg_pg_stat_replication_replay_diff_bytes{namespace="aeterna",application_name=~"aeterna-postgres-.*"})
                  or vector(0)) < ${postgres.instances} - 1
            for: ${monitoring.promiseFor}
            labels: {severity: critical, component: postgres}
            annotations: {summary: "a standby is lagging or missing"}
          # Added for "Failover Behavior: promotion within 30 seconds". Fires when that promise is broken.
          - alert: PostgreSQLWithoutPrimary
            expr: |
              absent(cnpg_pg_replication_in_recovery{namespace="aeterna"} == 0)
            for: ${monitoring.promiseFor}
            labels: {severity: critical, component: postgres}
            annotations: {summary: "no PostgreSQL instance accepts writes"}
          # Added to detect split brain: a former primary that still acts as the primary.
          - alert: PostgreSQLTwoPrimaries
            expr: |
              count(cnpg_pg_replication_in_recovery{namespace="aeterna"} == 0) > 1
            for: ${monitoring.soonFor}
            labels: {severity: critical, component: postgres}
            annotations: {summary: "{{ $value }} PostgreSQL instances report that they are the primary"}
          - alert: PostgreSQLInstanceDown
            expr: |
              cnpg_collector_up{namespace="aeterna"} == 0 or up{namespace="aeterna",job="postgres"} == 0
            for: ${monitoring.promiseFor}
            labels: {severity: warning, component: postgres}
            annotations: {summary: "{{ $labels.pod }} does not respond"}
  qdrant.yaml: |
    groups:
      - name: qdrant
        rules:
          # HA requirements: `qdrant_cluster_peers_total < 3`. Changed because the metric has that prefix only if Qdrant is configured
          # with it, and because it includes dead peers. This rule counts the peers that respond, and the replicas that they report as
          # behind.
          - alert: QdrantClusterDegraded
            expr: |
              (sum(up{namespace="aeterna",job="qdrant"}) or vector(0)) < ${qdrant.peers}
              or max(qdrant_collection_dead_replicas{namespace="aeterna"}) > 0
            for: ${monitoring.promiseFor}
            labels: {severity: critical, component: qdrant}
            annotations: {summary: "a peer is down or a replica is lagging"}
  cache.yaml: |
    groups:
      - name: cache
        rules:
          # Added for "Dragonfly Cache: primary + replica". The Service selects only the primary. Without one, the cache is down even if
          # instances are Ready.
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
          # Added for "OPAL Authorization Server: minimum 2 for HA".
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
          # Added for "Connection pooling via PgBouncer routes traffic to new primary". The pooler can also fail.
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
          # HA requirements: `rate(kubelet_volume_stats_available_bytes[5m]) < 10000000`. Changed because free space is unrelated to
          # IOPS. That rule fires on an idle volume, and does not fire when free space shrinks, because rate() sees a counter reset.
          # Kubernetes exports no metric for disk throttling, so this rule uses PostgreSQL's average WAL sync time.
          - alert: StorageIOPSThrottled
            expr: |
              rate(cnpg_wal_sync_milliseconds{namespace="aeterna"}[1m])
                / (rate(cnpg_wal_sync_count{namespace="aeterna"}[1m]) > 0) > ${monitoring.slowSyncMillis}
            for: ${monitoring.slowFor}
            labels: {severity: warning, component: postgres}
            annotations: {summary: "{{ $labels.pod }} waits {{ $value }} ms for its disk"}
          # The other possible intent of the rule in the HA requirements ("Storage capacity vs. usage").
          # Applies only to file systems of up to 8 GiB. If a volume is a directory, as on upstream k3s and kind, the kubelet reports
          # the host's entire disk. A nearly full laptop would then keep the stack from becoming steady.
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
          # Added for "Zone Distribution".
          - alert: NodeNotReady
            expr: |
              kube_node_status_condition{condition="Ready",status="true"} == 0
            for: ${monitoring.soonFor}
            labels: {severity: critical}
            annotations: {summary: "{{ $labels.node }} is NotReady or unreachable"}
          # Added for "Pod Disruption Budgets". A PDB that allows no disruption while all its pods are healthy blocks every drain. A PDB
          # that allows none while a node is cordoned blocks that drain. CloudNativePG's PDB for the primary is excluded: it never
          # allows a disruption, but the operator switches the primary as soon as its node is cordoned.
          - alert: DrainBlocked
            expr: |
              kube_poddisruptionbudget_status_pod_disruptions_allowed{namespace="aeterna",poddisruptionbudget!="aeterna-postgres-primary"} == 0
              and (kube_poddisruptionbudget_status_current_healthy >= kube_poddisruptionbudget_status_expected_pods
                   or kube_poddisruptionbudget_status_pod_disruptions_allowed == 0 and on() sum(kube_node_spec_unschedulable) > 0)
              and kube_poddisruptionbudget_status_expected_pods > 0
            for: ${monitoring.slowFor}
            labels: {severity: warning}
            annotations: {summary: "the PodDisruptionBudget {{ $labels.poddisruptionbudget }} allows no eviction"}
          # The other alerts cannot fire for a target that is not scraped.
          - alert: TargetDown
            expr: |
              up == 0
            for: ${monitoring.slowFor}
            labels: {severity: warning}
            annotations: {summary: "{{ $labels.job }} {{ $labels.instance }} cannot be scraped"}
