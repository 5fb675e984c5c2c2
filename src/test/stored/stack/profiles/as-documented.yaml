# The HA page to the letter, flaws included: in what this profile differs from `recommended`, each with its section of the page and the
# number of the promise in docs/promises.md. What the page does not speak of is as recommended: that isolates the page's own flaws.
basedOn: recommended

# Where the page would be deployed, unless told otherwise: its own three nodes a-b-a, and Kubernetes' own timers, which it does not touch.
testbed:
  topology: two-zones         # "Zone Distribution" (1.4)
  timers: stock

# Of the cache only ours is had without its operator.
flavours:
  cache: offline

postgres:
  instances: 3                # "PostgreSQL High Availability" (3.1)
  synchronousMode: "off"      # "PostgreSQL High Availability" (3.2): PostgreSQL's own list says whom commits wait for, and nobody shortens it
  synchronousModeStrict: false
  synchronousNodeCount: 2     # (3.2) for CloudNativePG, which makes the same list of it
  synchronousStandbyNames: ANY 2 ("aeterna-postgres-1", "aeterna-postgres-2", "aeterna-postgres-3")   # (3.2) its own name matches nobody: 2 of 2

pooler:
  replicas: 0                 # "Failover Behavior" (3.4): PgBouncer is said to be included, and no Pooler is configured

qdrant:
  peers: 3                    # "Qdrant Vector Database" (4.1)
  minAvailable: 2             # "Pod Disruption Budgets" (4.3)
  replicationFactor: 1        # "Cluster Consensus" (4.2, 4.4): the page configures none, and Qdrant's default is one copy
  writeConsistencyFactor: 1   # likewise
  tickPeriodMs: 100           # "Qdrant Vector Database"
  metricsPrefix: ""           # "Critical Alerts" (8.3): the page sets none, and yet its alert has one

api:
  minReplicas: 3              # "Horizontal Pod Autoscaling" (2.1, 2.5)
  maxReplicas: 10
  targetCpu: 70
  targetMemory: 80
  minAvailable: 2             # "Aeterna Deployment" (2.3)

cache:
  instances: 2                # "Dragonfly Cache" (6.1)
  appendOnly: "no"            # (6.2) `persistence` is no key of the chart: nothing is kept
  operatorReplicas: 0         # (6.1) the chart's replicas, which no operator makes a primary and a replica of

opal:
  name: aeterna-opal-server   # what the chart labels its pods with (5.1)
  replicas: 2
  minAvailable: 1

backup:
  schedule: "2 * * * *"       # "Backup + PITR" (3.6): "0 2 * * *" has five fields where CloudNativePG reads six: every hour, at minute 2

# What cannot be deployed as it is written, and what a reader does next.
workarounds:
  - section: PostgreSQL High Availability
    written: 'synchronous_standby_names: "ANY 2 (standby1, standby2)"'
    because: CloudNativePG refuses the parameter, and the names are no instance's; taken as they are, no commit would ever return
    done: two of the standbys that there are, as `synchronous` with number 2 makes of it
  - section: PostgreSQL High Availability
    written: "storageClass: gp3-replicated"
    because: no such class exists; a claim on it stays Pending for ever
    done: the cluster's default class
  - section: PostgreSQL High Availability
    written: backup.destination, backup.s3Credentials
    because: these are no fields of CloudNativePG
    done: WAL archive and base backups in the object store, at the page's schedule as it is read
  - section: Failover Behavior
    written: Connection pooling via PgBouncer (included in CloudNativePG)
    because: there is no pooler without a Pooler object, and the page has none
    done: applications connect to aeterna-postgres-rw
  - section: Qdrant Vector Database
    written: "persistence.replicas: 3"
    because: it is no key of the chart
    done: collections as Qdrant makes them, with one copy
  - section: Dragonfly Cache
    written: "replicaCount: 2  # Primary + replica"
    because: the chart's replicas do not know each other; only the operator makes a primary and a replica
    done: two instances behind one Service, each a cache of its own
  - section: Horizontal Pod Autoscaling
    written: "top-level `autoscaling` and `resources`"
    because: they stand beside the chart's keys, and nobody reads them
    done: the autoscaler's numbers where the chart reads them; the requests stay as they are
  - section: Replica Count Strategy
    written: kubectl autoscale deployment aeterna --min=3 --max=10 --cpu-percent=70
    because: it makes an autoscaler named after the Deployment, and the chart's has that name already
    done: nothing more; the chart's has the same numbers
  - section: Network Policies
    written: "port: 8000"
    because: the API listens on 8080; where policies are enforced, not one request gets through
    done: port 8080 beside it
  - section: Critical Alerts
    written: alertmanager.rules
    because: rules are Prometheus' business, and Alertmanager reads none
    done: the four rules in Prometheus' rule file

# In what the objects are others than in stack/, as strategic merge patches: mappings are merged, null removes, lists of named things are
# merged by name ($patch: delete removes one), other lists are replaced.
changes:
  - patch: Deployment/aeterna
    section: Aeterna Deployment, Topology Spread Constraints, Cross-AZ Traffic Policy (2.1, 2.2, 7.2)
    why: never two replicas on a node; the spread and the preference are written under names that Kubernetes does not have
    with:
      spec:
        strategy: {rollingUpdate: {maxUnavailable: 25%, maxSurge: 25%}}     # the chart says nothing: Kubernetes' default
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
    why: beside the chart's own budget, which `pdb.enabled` makes
  - add:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: qdrant-pdb, namespace: aeterna}
      spec:
        minAvailable: 2
        selector: {matchLabels: {app.kubernetes.io/name: qdrant}}
    section: Pod Disruption Budgets (4.3)
    why: beside the chart's own budget, which `pdb.enabled` makes
  - add:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: postgresql-pdb, namespace: aeterna}
      spec:
        minAvailable: 1
        selector: {matchLabels: {cnpg.io/cluster: aeterna-postgres}}
    section: Pod Disruption Budgets (7.1)
    why: beside the operator's own budgets
  - patch: NetworkPolicy/aeterna-network-policy
    section: Network Policies (7.3)
    why: the page's port, and the one that lets the gateway in; metrics are not thought of
    with:
      spec:
        ingress:
          - from: [{podSelector: {matchLabels: {role: api-gateway}}}]
            ports: [{protocol: TCP, port: 8000}, {protocol: TCP, port: 8080}]
  - patch: StatefulSet/aeterna-postgres
    when: {postgres: offline}
    section: PostgreSQL High Availability (3.1)
    why: the page says nothing of placement, and the operator prefers different nodes
    with:
      spec:
        template:
          spec:
            topologySpreadConstraints: null
            tolerations: null
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution: null
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      topologyKey: kubernetes.io/hostname
                      labelSelector: {matchLabels: {cnpg.io/cluster: aeterna-postgres, cnpg.io/podRole: instance}}
  - patch: Cluster/aeterna-postgres
    when: {postgres: real}
    section: PostgreSQL High Availability (3.1)
    why: the page says nothing of placement and of stopping, and the operator's defaults hold
    with:
      spec:
        smartShutdownTimeout: null
        topologySpreadConstraints: null
        postgresql: {synchronous: {failoverQuorum: null}}
        affinity: {podAntiAffinityType: preferred, tolerations: null}
  - remove: Deployment/aeterna-postgres-pooler-rw
    when: {pooler: offline}
    section: Failover Behavior (3.4)
    why: nothing on the page makes a pooler
  - remove: Service/aeterna-postgres-pooler-rw
    when: {pooler: offline}
    section: Failover Behavior (3.4)
    why: as its pods
  - remove: Pooler/aeterna-postgres-pooler-rw
    when: {pooler: real}
    section: Failover Behavior (3.4)
    why: nothing on the page makes a pooler
  - remove: Service/aeterna-postgres-pooler-entrance
    when: {pooler: real}
    section: Failover Behavior (3.4)
    why: as its pods
  - remove: PodDisruptionBudget/aeterna-postgres-pooler-rw
    section: Failover Behavior (3.4)
    why: as its pods
  - patch: StatefulSet/aeterna-qdrant
    section: Qdrant Vector Database (4.1)
    why: never two peers in a zone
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
    why: preferably on different nodes, by a label that the chart's pods do not carry; no backbone is configured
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
    why: instances of the chart, which start as primaries and wait for no operator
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
    why: the chart's Service leads to all of its pods
    with:
      spec: {selector: {role: null}}
  - remove: PodDisruptionBudget/aeterna-dragonfly
    section: Pod Disruption Budgets (6.1, 10.4)
    why: the page has none for the cache, and nobody else makes one
  - remove: Deployment/aeterna-dragonfly-operator
    section: Dragonfly Cache (6.1)
    why: the page installs none
  - remove: PodDisruptionBudget/aeterna-dragonfly-operator
    section: Dragonfly Cache (6.1)
    why: as its pods
  - patch: ConfigMap/aeterna-prometheus-rules
    section: Critical Alerts (8.1 to 8.4)
    why: the page's four alerts, and no others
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

# What it cannot be, and where: `./chaos up` lists it, and fails on anything else. Kind, object, number of zones, reason.
expected:
  pending:
    aeterna-qdrant: {2 zones: "never two peers in a zone, and three peers for two zones (4.1)"}
  budget-blocks:
    aeterna-qdrant: {2 zones: "two of three peers run, and two must stay (4.3)"}
    qdrant-pdb: {2 zones: "two of three peers run, and two must stay (4.3)"}
  budgets-overlap:
    aeterna: {any: "the page's budget beside the chart's (2.3)"}
    aeterna-qdrant: {any: "the page's budget beside the chart's (4.3)"}
    aeterna-postgres: {any: "the page's budget beside the operator's (7.1)"}
  no-budget:
    aeterna-dragonfly: {any: "the page has none for the cache (6.1)"}
  selects-nothing:
    StatefulSet/aeterna-opal-server: {any: "the page's label is not the chart's (5.1)"}
  dropped:
    Deployment/aeterna spec.template.spec.affinity.podTopologySpread: {any: "the page's spread has a name of its own (2.2)"}
    Deployment/aeterna spec.template.spec.affinity.podPreferredAffinity: {any: "the page's preference has a name of its own (7.2)"}
  closed-port:
    aeterna-network-policy: {any: "the page's port is not the API's (7.3)"}
  no-room:
    aeterna: {2 zones: "never two replicas on a node, and three replicas for three nodes (2.1)"}
  cannot-scale:
    aeterna: {any: "never two replicas on a node, and more replicas than nodes (2.5)"}
  zone-loss:
    aeterna-postgres: {any: "the operator's preference keeps instances apart by node, not by zone; in two zones nothing would help (1.4)"}
    aeterna-qdrant: {2 zones: "of two peers in two zones, each is half (1.4)"}
  writes-stop:
    postgres: {any: "every commit waits for both standbys (3.2)"}
  one-copy:
    qdrant: {any: "no replication factor is configured (4.2, 4.4)"}
  alert-never-fires:
    PostgreSQLNotReplicating: {any: "nobody exports its metric (8.2)"}
    QdrantClusterDegraded: {any: "the metric has no such prefix unless Qdrant is told so (8.3)"}
  alert-fires:
    StorageIOPSThrottled: {any: "sometimes: it fires for a volume on which nothing happens, and is silent where bytes are taken (8.4)"}
  not-watched:
    api: {any: "the policy lets nobody in to the metrics (7.3)"}
  unsteady:
    "cache: 1 replica has caught up": {any: "two caches that do not know each other (6.1)"}
    "opal: what server 0 publishes reaches the clients of server 1": {any: "no backbone is configured (5.1)"}
    "opal: what server 1 publishes reaches the clients of server 0": {any: "no backbone is configured (5.1)"}
