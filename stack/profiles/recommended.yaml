# The recommended configuration, with a reason for each value. Manifests refer to values as ${postgres.leaseSeconds}.
# The manifests contain and explain the structural settings: topology spread, tolerations, PodDisruptionBudgets and alerts.
#
# The values aim at the recovery time (RTO) in Aeterna's HA requirements: 30 s after any single failure.

testbed:
  timers: tuned               # Kubernetes' defaults alone take 40 s or more to notice a failed node

postgres:
  instances: 3                # one per zone; after one fails, a primary and a synchronous standby remain
  synchronousNodeCount: 1     # with 2 of 2, one failed standby would block all writes
  synchronousCommit: "on"     # acknowledge once a standby has the commit on disk; "local" would rely on a single disk
  maxConnections: 100         # three times both poolers' pools, because connections to a hung primary stay open on the server
  storage: 1Gi
  smartShutdownTimeout: 0     # s; a stopping primary does not wait for clients, because the poolers never disconnect
  stopDelay: 30               # s; a hung shutdown becomes a crash recovery; the default of 1800 s would leave no primary for 30 minutes
  switchoverDelay: 10         # s; the same limit for the old primary in a switchover
  failoverDelay: 1            # s; makes the operator check twice; with 0, it stops a primary that the kubelet has just restarted
  leaseSeconds: 3             # s; every unplanned failover waits for the full lease (default: 15)
  leaseRenewSeconds: 2        # s; must be less than the lease
  leaseRetrySeconds: 1        # s; how often the lease is renewed and checked: one API write per second
  probeSeconds: 4             # s; how quickly a hung or newly started instance is detected (default: 10)
  probeTimeout: 4             # s; a busy host responds slowly, and a flapping probe delays the next failover
  livenessFailures: 2         # one less than readiness, so a hung primary restarts in place, which is faster than a failover; an 8 s stall also restarts it
  hungStopSeconds: 1          # s; a hung process does not react to SIGTERM (default: stopDelay)
  walReceiverTimeout: 16s     # must exceed the time the old primary stays in the -rw Service (12 s), or a standby reconnects to it and hangs
  walRetryInterval: 2s        # commits wait until the other standby reconnects; with 1s, both standbys query the archive without a pause
  walSegmentSize: 2           # MB, fixed when the database is created; a failover archives the last segment and restores it twice (default: 16)
  recoveryPrefetch: "off"     # a standby queries the archive once per missing file instead of twice; each query takes seconds in a failover
  walKeepSize: 32MB           # a former primary copies all WAL before it rejoins; replication slots keep what standbys need (default: 512MB)
  walMinSize: 32MB            # the same reason, for recycled WAL files (default: 80MB)
  operatorReplicas: 2         # a single replica could fail together with the primary's node
  operatorLeaseSeconds: 6     # s; how long the standby operator waits for the leader; shorter than node failure detection
  operatorRenewSeconds: 4     # s; must be less than the lease
  operatorCpu: "1"            # a failover takes seconds of CPU time; the default limit of 100m stretches that to tens of seconds
  operatorCpuRequest: 250m    # its share of a busy node; with the default of 100m, clients that reconnect delay the failover that they wait for
  operatorTcpRetries: 3       # a request to an unreachable node fails after 3 s instead of 30 s; kubelets must allow net.ipv4.tcp_retries2
  operatorDnsTimeout: 1       # s; the operator retries the lookup in time to reach its plugin
  standbyTcpTimeout: 3000     # ms; a standby pings at half of walReceiverTimeout and drops an unreachable primary after this time; promotion waits for it
  tolerationSeconds: 0        # s; instances on an unreachable node are evicted at once, so the operator stops querying them

pooler:
  replicas: 2                 # one can be drained or fail
  poolSize: 10                # server connections per pooler
  connectTimeout: 4           # s; short enough not to delay a failover, long enough for a slow login
  loginRetry: 1               # s; PgBouncer's default of 15 s would be added to every failover
  queryWaitTimeout: 5         # s; how long a client waits for a server connection (default: 120)
  queryTimeout: 15            # s; ends queries on a frozen primary before the failover does, but outlasts a wait for a standby, or such sessions would pile up
  drainSeconds: 5             # s; a terminating pod is removed from the endpoints within 1 to 2 s

qdrant:
  peers: 3                    # one per zone; a majority survives the failure of any one
  minAvailable: 2             # the PodDisruptionBudget in the HA requirements, and the size of a quorum
  shards: 3                   # one per peer, to spread the writes
  replicationFactor: 3        # with the default of 1, each failed peer loses a third of the points
  writeConsistencyFactor: 2   # acknowledge on two peers; with 1, a write could exist only on the failed peer
  wait: true                  # the harness's own upserts wait until they are synced; without it, a power cut loses the latest ones
  dimensions: 32              # vector size; enough to distinguish memories while keeping requests small
  tickPeriodMs: 100           # ms, Qdrant's default; a new leader is elected after 2 to 4 s
  drainSeconds: 3             # s; a terminating peer is removed from the endpoints within 1 to 2 s
  metricsPrefix: qdrant_      # the prefix that the alerts in the HA requirements use
  storage: 1Gi

api:
  minReplicas: 3              # from the HA requirements
  maxReplicas: 10             # from the HA requirements; fits the topology spread on six workers
  targetCpu: 70               # %, from the HA requirements
  targetMemory: 80            # %, from the HA requirements
  scaleDownAfterSeconds: 120  # with the default of 300 s, extra replicas would last far into the next run
  cpu: 50m                    # an idle substitute replica uses a fifth of this; the 500m in the HA requirements would not fit on a laptop
  memory: 192Mi               # a replica uses up to 70Mi; above 60 % of the request, the autoscaler never returns to three replicas
  minAvailable: 2             # the PodDisruptionBudget in the HA requirements: one replica may be down
  drainDelay: 5s              # a preStop hook keeps the server running until the pod is removed from the endpoints
  startDelay: 0s              # test hook for a planted defect: a replica that starts too slowly

cache:
  instances: 2                # "primary + replica" in the HA requirements, in different zones
  appendOnly: "yes"           # acknowledged writes have reached the kernel, so they survive a crash of one or both processes
  appendFsync: everysec       # a node failure loses at most one second; an fsync per write is too slow for a cache
  maxMemory: 128mb
  replicationTimeoutSeconds: 5 # s; how quickly the primary and the replica detect that the other is unreachable
  storage: 256Mi
  operatorReplicas: 2         # Dragonfly's default of one replica could fail together with the primary's node
  operatorLeaseSeconds: 12    # s; added to the outage if the active operator fails with the primary; with 6, a 5 s interruption makes it exit
  operatorRetrySeconds: 5     # s; the same as Dragonfly's operator
  patienceSeconds: 10         # s; how long to wait for an instance that may have newer data, if no other is known to be current
  tolerationSeconds: 0        # s; until a pod on an unreachable node is deleted, which is what triggers the failover

# The servers broadcast updates through PostgreSQL, so they depend on its failover. With Redis they would depend on the cache's failover
# instead, and only the PostgreSQL driver can be configured to detect an unreachable primary.
opal:
  name: opal-server           # the label that the HA requirements select; the chart labels its pods aeterna-opal-server instead
  replicas: 2                 # the minimum in the HA requirements
  minAvailable: 1             # the PodDisruptionBudget in the HA requirements
  keepaliveIdle: 3            # s; with the next two values, an unreachable broadcast channel is closed after 6 s (default: 60)
  keepaliveInterval: 1        # s
  keepaliveCount: 3
  reconnectBackoffMax: 1      # s; OPAL's default of 30 s would be added to every failover
  resyncSettle: 2             # s; lets the other server reconnect before buffered updates are resent
  drainSeconds: 3             # s; a terminating pod is removed from the endpoints within 1 to 2 s

monitoring:
  scrapeInterval: 5s          # a failover takes tens of seconds, so the default of 60 s could miss it
  scrapeTimeout: 4s           # must be less than the interval
  kubeletInterval: 15s        # kubelet metrics are the most expensive to scrape, and volumes fill slowly
  databaseInterval: 15s       # each scrape of a PostgreSQL instance opens a dozen connections, each with its own process
  promiseFor: 30s             # the longest outage that the HA requirements allow
  soonFor: 10s                # two scrapes; for conditions that must never occur or that already follow a long wait
  slowFor: 1m                 # for conditions that are briefly normal during rollouts and scaling
  replicationLagBytes: 1000000 # 1 MB, from the HA requirements
  slowSyncMillis: 200         # ms; SSDs take 1 to 10, throttled disks hundreds, and the testbed's shared disk up to 100
  leastFreeShare: 0.05        # of a volume that has its own file system

# The API and the pooler, which can run on any node.
stateless:
  evictAfterSeconds: 120      # s on a NotReady node (default: 300); earlier replacements start during the failover or reboot and starve the serving replicas of CPU

backup:
  schedule: "0 2 * * *"       # from the HA requirements: daily at 02:00 UTC
  retention: 2d               # the point-in-time recovery window
  storage: 2Gi
  switchEvery: 60             # s; WAL is archived at least this often while there are writes: the archive's RPO
  ioTimeout: 10               # s without a response from the object store before an upload is retried; the default of 60 s would delay a stopping primary
  fetchPatience: 2            # s; the same timeout for a standby's archive queries, which delay its promotion
  pluginCpu: 100m             # the operator waits for the plugin in each step of a failover, so it needs a share of a busy node
  pluginReplicas: 2           # the operator cannot fail over without the plugin, and a single replica could fail with the primary's node

# Known issues, by kind, object and number of zones, each with a reason. `./chaos up` lists them and fails on any other issue.
expected:
  zone-loss:
    aeterna-postgres:
      1 zone: "there is no other zone"
      2 zones: "one zone has two of the three instances, and the remaining instance cannot acknowledge writes alone"
    aeterna-qdrant:
      1 zone: "there is no other zone"
      2 zones: "one zone has two of the three voters; a quorum needs three zones to survive a zone outage"
