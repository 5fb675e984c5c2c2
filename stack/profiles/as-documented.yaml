# Aeterna's HA requirements exactly as written, including their defects. This profile lists only the differences from `recommended`.
# Each cites a section of the requirements and its number in docs/aeterna/requirements.md. Settings that the requirements do not mention keep their
# recommended values, so any additional failure comes from the requirements.
basedOn: recommended

# The default testbed: the three workers (zones a, b, a) of the HA requirements, with Kubernetes' default node timers.
testbed:
  topology: two-zones         # "Zone Distribution" (1.4)
  timers: stock

# Only the cache substitute can run without an operator.
flavours:
  cache: offline

postgres:
  instances: 3                # "PostgreSQL High Availability" (3.1)
  synchronousNodeCount: 2     # (3.2) ANY 2 of names that match no instance, read as both standbys
  # The HA requirements do not set these, so they have CloudNativePG's defaults.
  smartShutdownTimeout: 180
  stopDelay: 1800
  switchoverDelay: 3600
  failoverDelay: 0
  leaseSeconds: 15
  leaseRenewSeconds: 10
  leaseRetrySeconds: 2
  probeSeconds: 10
  probeTimeout: 5
  livenessFailures: 3
  hungStopSeconds: 1800
  walReceiverTimeout: 5s
  walRetryInterval: 5s
  walSegmentSize: 16
  recoveryPrefetch: try
  walKeepSize: 512MB
  walMinSize: 80MB
  operatorReplicas: 1
  operatorLeaseSeconds: 15
  operatorRenewSeconds: 10
  operatorCpu: 100m
  operatorCpuRequest: 100m
  operatorTcpRetries: 15
  operatorDnsTimeout: 5
  standbyTcpTimeout: 5000
  tolerationSeconds: 300

pooler:
  replicas: 0                 # "Failover Behavior" (3.4): PgBouncer is described as included, but no Pooler is configured

qdrant:
  peers: 3                    # "Qdrant Vector Database" (4.1)
  minAvailable: 2             # "Pod Disruption Budgets" (4.3)
  replicationFactor: 1        # "Cluster Consensus" (4.2, 4.4): not configured, and Qdrant's default is one copy
  writeConsistencyFactor: 1   # not configured either
  tickPeriodMs: 100           # "Qdrant Vector Database"
  metricsPrefix: ""           # "Critical Alerts" (8.3): no prefix is configured, although the alert uses one

api:
  minReplicas: 3              # "Horizontal Pod Autoscaling" (2.1, 2.5)
  maxReplicas: 10
  targetCpu: 70
  targetMemory: 80
  minAvailable: 2             # "Aeterna Deployment" (2.3)

cache:
  instances: 2                # "Dragonfly Cache" (6.1)
  appendOnly: "no"            # (6.2) the chart has no key `persistence`, so nothing is persisted
  operatorReplicas: 0         # (6.1) the chart runs independent replicas without an operator
  tolerationSeconds: 300      # Kubernetes' default

opal:
  name: aeterna-opal-server   # the label of the chart's pods (5.1)
  replicas: 2
  minAvailable: 1

backup:
  pluginCpu: 10m
  pluginReplicas: 1           # as in the plugin's upstream manifest

# Parts that cannot be deployed as written, and the fix that a reader would try next.
workarounds:
  - section: PostgreSQL High Availability
    written: 'synchronous_standby_names: "ANY 2 (standby1, standby2)"'
    because: CloudNativePG rejects the parameter, and the names match no instance, so no commit would ever complete
    done: set `synchronous` with number 2, which requires both standbys
  - section: PostgreSQL High Availability
    written: "storageClass: gp3-replicated"
    because: this StorageClass does not exist, so the PersistentVolumeClaim would stay Pending
    done: use the default StorageClass
  - section: PostgreSQL High Availability
    written: backup.destination, backup.s3Credentials
    because: CloudNativePG has no such fields
    done: use the Barman Cloud plugin, and a ScheduledBackup with the documented schedule
  - section: Failover Behavior
    written: Connection pooling via PgBouncer (included in CloudNativePG)
    because: PgBouncer requires a Pooler object, and the HA requirements define none
    done: applications connect to aeterna-postgres-rw
  - section: Qdrant Vector Database
    written: "persistence.replicas: 3"
    because: the chart has no such key
    done: use Qdrant's default of one copy per collection
  - section: Dragonfly Cache
    written: "replicaCount: 2  # Primary + replica"
    because: the chart's replicas are independent; only the operator sets up replication
    done: run two independent caches behind one Service
  - section: Horizontal Pod Autoscaling
    written: "top-level `autoscaling` and `resources`"
    because: the chart does not read these keys at the top level
    done: move the autoscaling values to where the chart reads them, and keep the resource requests
  - section: Replica Count Strategy
    written: kubectl autoscale deployment aeterna --min=3 --max=10 --cpu-percent=70
    because: the chart already creates a HorizontalPodAutoscaler with that name
    done: keep the chart's autoscaler, which has the same values
  - section: Network Policies
    written: "port: 8000"
    because: the API listens on 8080, so an enforced policy would block every request
    done: also allow port 8080
  - section: Critical Alerts
    written: alertmanager.rules
    because: Prometheus evaluates alerting rules, not Alertmanager
    done: put the four rules in Prometheus' rule file

# Changes to the objects in stack/, as strategic merge patches. Mappings are merged, and null removes a key. Lists of named items are
# merged by name ($patch: delete removes an item). Other lists are replaced.
changes:
  - patch: Deployment/aeterna
    section: Aeterna Deployment, Topology Spread Constraints, Cross-AZ Traffic Policy (2.1, 2.2, 7.2)
    why: at most one replica per node; the topology spread and the zone preference use fields that do not exist in Kubernetes
    with:
      spec:
        strategy: {rollingUpdate: {maxUnavailable: 25%, maxSurge: 25%}}     # not set by the chart: Kubernetes' default
        template:
          spec:
            topologySpreadConstraints: null
            tolerations: null
            affinity:
              podAffinity: null
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - labelSelector:
                      matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: [aeterna]}]
                    topologyKey: kubernetes.io/hostname
              podTopologySpread:
                - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}
                - {maxSkew: 2, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}
              podPreferredAffinity:
                - weight: 100
                  podAffinityTerm:
                    labelSelector: {matchLabels: {app.kubernetes.io/name: postgresql}}
                    topologyKey: topology.kubernetes.io/zone
            containers:
              - name: aeterna
                lifecycle: null     # neither the document nor the chart has a preStop hook
                env:
                  - {name: PG_HOST, value: aeterna-postgres-rw}
  - add:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: aeterna-pdb, namespace: aeterna}
      spec:
        minAvailable: 2
        selector: {matchLabels: {app.kubernetes.io/name: aeterna}}
    section: Pod Disruption Budgets (2.3)
    why: in addition to the PodDisruptionBudget that the chart creates with `pdb.enabled`
  - add:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: qdrant-pdb, namespace: aeterna}
      spec:
        minAvailable: 2
        selector: {matchLabels: {app.kubernetes.io/name: qdrant}}
    section: Pod Disruption Budgets (4.3)
    why: in addition to the PodDisruptionBudget that the chart creates with `pdb.enabled`
  - add:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: postgresql-pdb, namespace: aeterna}
      spec:
        minAvailable: 1
        selector: {matchLabels: {cnpg.io/cluster: aeterna-postgres}}
    section: Pod Disruption Budgets (7.1)
    why: in addition to the operator's PodDisruptionBudgets
  - patch: NetworkPolicy/aeterna-network-policy
    section: Network Policies (7.3)
    why: allows the documented port and the API's actual port, but not the metrics port
    with:
      spec:
        ingress:
          - from: [{podSelector: {matchLabels: {role: api-gateway}}}]
            ports: [{protocol: TCP, port: 8000}, {protocol: TCP, port: 8080}]
  - patch: Cluster/aeterna-postgres
    section: PostgreSQL High Availability (3.1)
    why: placement, shutdown and probes are not specified, so the operator's defaults apply
    with:
      metadata: {annotations: {cnpg.io/podPatch: null}}
      spec:
        smartShutdownTimeout: null
        projectedVolumeTemplate: null
        env: null
        topologySpreadConstraints: null
        postgresql: {synchronous: {failoverQuorum: null}}
        affinity: {podAntiAffinityType: preferred, additionalPodAntiAffinity: null, tolerations: null}
  - patch: ScheduledBackup/aeterna-postgres
    section: PostgreSQL High Availability (3.6)
    why: the documented schedule has five fields, but CloudNativePG expects six
    with:
      spec: {schedule: "0 2 * * *"}
  - patch: ObjectStore/aeterna-backups
    section: PostgreSQL High Availability (3.6)
    why: the plugin as shipped, which starts Barman for every WAL file
    with:
      spec:
        instanceSidecarConfiguration:
          env:
            - {name: PATH, $patch: delete}
            - {name: GOGC, $patch: delete}
            - {name: GOMAXPROCS, $patch: delete}
          resources: {requests: {memory: 64Mi}}
  - remove: ConfigMap/aeterna-barman-resident
    section: PostgreSQL High Availability (3.6)
    why: the plugin as shipped has no resident Barman
  - patch: Service/barman-cloud
    section: PostgreSQL High Availability (3.6)
    why: the plugin's upstream manifest sets no traffic distribution
    with:
      spec: {trafficDistribution: null}
  - patch: Deployment/barman-cloud
    section: PostgreSQL High Availability (3.6)
    why: the plugin's upstream manifest sets no affinity
    with:
      spec: {template: {spec: {affinity: null}}}
  - remove: PodDisruptionBudget/barman-cloud
    section: PostgreSQL High Availability (3.6)
    why: the plugin's upstream manifest has no PodDisruptionBudget
  - remove: Pooler/aeterna-postgres-pooler-rw
    section: Failover Behavior (3.4)
    why: the HA requirements define no Pooler
  - remove: Service/aeterna-postgres-pooler-entrance
    section: Failover Behavior (3.4)
    why: its pods are not deployed
  - remove: PodDisruptionBudget/aeterna-postgres-pooler-rw
    section: Failover Behavior (3.4)
    why: its pods are not deployed
  - patch: StatefulSet/aeterna-qdrant
    section: Qdrant Vector Database (4.1)
    why: at most one peer per zone
    with:
      spec:
        template:
          spec:
            topologySpreadConstraints: null
            tolerations: null
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - labelSelector:
                      matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: [qdrant]}]
                    topologyKey: topology.kubernetes.io/zone
  - patch: StatefulSet/aeterna-opal-server
    section: OPAL Authorization Server (5.1)
    why: the preferred anti-affinity uses a label that the chart's pods do not have; no broadcast channel is configured
    with:
      spec:
        template:
          spec:
            topologySpreadConstraints: null
            tolerations: null
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      labelSelector: {matchLabels: {app.kubernetes.io/name: opal-server}}
                      topologyKey: kubernetes.io/hostname
            containers:
              - name: opal-server
                env:
                  - {name: OPAL_BROADCAST_URI, $patch: delete}
  - patch: StatefulSet/aeterna-dragonfly
    section: Dragonfly Cache (6.1)
    why: the chart's instances all start as primaries and do not wait for an operator
    with:
      spec:
        template:
          spec:
            readinessGates: null
            topologySpreadConstraints: null
            tolerations: null
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution: null
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      labelSelector: {matchLabels: {app.kubernetes.io/name: dragonfly}}
                      topologyKey: kubernetes.io/hostname
            containers:
              - name: dragonfly
                command: [redis-server, /etc/redis/redis.conf, --replica-announce-ip, $(POD_NAME)]
  - patch: Service/aeterna-dragonfly
    section: Dragonfly Cache (6.1)
    why: the chart's Service selects all of its pods
    with:
      spec: {selector: {role: null}}
  - remove: PodDisruptionBudget/aeterna-dragonfly
    section: Pod Disruption Budgets (6.1, 10.4)
    why: neither the HA requirements nor the chart define a PodDisruptionBudget for the cache
  - remove: Deployment/aeterna-dragonfly-operator
    section: Dragonfly Cache (6.1)
    why: the HA requirements install no operator
  - remove: PodDisruptionBudget/aeterna-dragonfly-operator
    section: Dragonfly Cache (6.1)
    why: its pods are not deployed
  - patch: ConfigMap/aeterna-prometheus-rules
    section: Critical Alerts (8.1 to 8.4)
    why: only the four documented alerts
    with:
      data:
        api.yaml: null
        postgres.yaml: null
        qdrant.yaml: null
        cache.yaml: null
        opal.yaml: null
        pooler.yaml: null
        storage.yaml: null
        cluster.yaml: null
        page.yaml: |
          groups:
            - name: page
              rules:
                - alert: AeternaPodsBelowMinReplicas
                  expr: kube_deployment_status_replicas_available{deployment="aeterna"} < 2
                  for: 5m
                - alert: PostgreSQLNotReplicating
                  expr: cnpg_replication_lag_bytes > 1000000
                - alert: QdrantClusterDegraded
                  expr: qdrant_cluster_peers_total < 3
                - alert: StorageIOPSThrottled
                  expr: rate(kubelet_volume_stats_available_bytes[5m]) < 10000000

# Known issues, by kind, object and number of zones, each with a reason. `./chaos up` lists them and fails on any other issue.
expected:
  pending:
    aeterna-qdrant: {2 zones: "anti-affinity allows one peer per zone, but there are three peers and two zones (4.1)"}
  budget-blocks:
    aeterna-qdrant: {2 zones: "only two of three peers run, and minAvailable is 2 (4.3)"}
    qdrant-pdb: {2 zones: "only two of three peers run, and minAvailable is 2 (4.3)"}
  budgets-overlap:
    aeterna: {any: "the documented PDB overlaps with the chart's (2.3)"}
    aeterna-qdrant: {any: "the documented PDB overlaps with the chart's (4.3)"}
    aeterna-postgres: {any: "the documented PDB overlaps with the operator's (7.1)"}
  no-budget:
    aeterna-dragonfly: {any: "the HA requirements define no PDB for the cache (6.1)"}
  selects-nothing:
    StatefulSet/aeterna-opal-server: {any: "the documented label differs from the chart's (5.1)"}
  dropped:
    Deployment/aeterna spec.template.spec.affinity.podTopologySpread: {any: "the documented topology spread field does not exist (2.2)"}
    Deployment/aeterna spec.template.spec.affinity.podPreferredAffinity: {any: "the documented affinity field does not exist (7.2)"}
  closed-port:
    aeterna-network-policy: {any: "the API does not listen on the documented port (7.3)"}
  no-room:
    aeterna: {2 zones: "anti-affinity allows one replica per node, and three replicas fill all three nodes (2.1)"}
  cannot-scale:
    aeterna: {any: "anti-affinity allows one replica per node, and maxReplicas exceeds the node count (2.5)"}
  zone-loss:
    aeterna-postgres: {any: "the default anti-affinity is by node, not by zone; two zones are too few in any case (1.4)"}
    aeterna-qdrant: {2 zones: "only two peers run, so neither zone has a majority (1.4)"}
  backup-each-hour:
    ScheduledBackup/aeterna-postgres: {any: "the documented schedule has five fields, but CloudNativePG expects six (3.6)"}
  writes-stop:
    postgres: {any: "every commit waits for both standbys (3.2)"}
  one-copy:
    qdrant: {any: "no replication factor is configured (4.2, 4.4)"}
  alert-never-fires:
    PostgreSQLNotReplicating: {any: "no target exports its metric (8.2)"}
    QdrantClusterDegraded: {any: "the metric has this prefix only if Qdrant is configured with it (8.3)"}
  alert-fires:
    StorageIOPSThrottled: {any: "sometimes: it fires for an idle volume, but not for a volume that is filling up (8.4)"}
  not-watched:
    api: {any: "the NetworkPolicy blocks the metrics port (7.3)"}
  unsteady:
    "cache: 1 replica has caught up": {any: "the two caches do not replicate (6.1)"}
    "opal: updates from server 0 reach the clients of server 1": {any: "no broadcast channel is configured (5.1)"}
    "opal: updates from server 1 reach the clients of server 0": {any: "no broadcast channel is configured (5.1)"}
