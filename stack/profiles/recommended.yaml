# The stack as it should be run: each value with its reason. A manifest names a value as ${postgres.leaseSeconds}.
# What keeps the page's promises beyond values (spread that can be kept when a zone is gone, tolerations, budgets that neither
# overlap nor deadlock, alerts over metrics that exist) is in the manifests, each with its reason beside it.
#
# The budget behind the numbers: the page promises service again within 30 s, whatever dies.

postgres:
  instances: 3                # one per zone: one can be lost and a primary with a confirming standby remains
  synchronousNodeCount: 1     # with 2 of 2, the loss of one standby would stop every write
  synchronousCommit: "on"     # acknowledged once a standby has it on disk; "local" would acknowledge what one disk alone holds
  maxConnections: 100         # both poolers' pools three times over: connections to a hung primary linger on its side
  storage: 1Gi
  smartShutdownTimeout: 0     # s; a primary that is stopped does not wait for its clients to leave: the poolers' never do
  stopDelay: 30               # s; a stop that hangs becomes a crash recovery; the operator's own 1800 s would be half an hour without a primary
  switchoverDelay: 10         # s; the same for the primary that hands over
  failoverDelay: 1            # s; the operator looks twice: at once, it stops a primary that the kubelet has just started again
  leaseSeconds: 3             # s; each failover but the announced one waits for the whole of it; the operator's own: 15
  leaseRenewSeconds: 2        # s; must be less than the lease
  leaseRetrySeconds: 1        # s; how often the lease is renewed and looked at: an API write a second
  probeSeconds: 4             # s; how soon an instance that hangs, or has started, is noticed; the operator's own: 10
  probeTimeout: 4             # s; a busy machine answers late, and a probe that flaps delays the next failover
  livenessFailures: 2         # one less than readiness: a hung primary starts again where it is, which is quicker than a failover; so does one that stalls for 8 s
  hungStopSeconds: 1          # s; what hangs does not stop by being asked; the operator's own: stopDelay
  walReceiverTimeout: 16s     # must outlast the old primary's stay in the -rw Service (12 s here): a standby that asks it again hangs with it
  walRetryInterval: 1s        # no commit is acknowledged until the other standby has reconnected; each try calls the resident Barman once
  walSegmentSize: 2           # MB, set when the database is created; a failover archives the last segment and restores it twice (PostgreSQL's own: 16)
  recoveryPrefetch: "off"     # a standby asks the archive once for each file that is not there, and not twice: seconds each in a failover
  walKeepSize: 32MB           # a former primary copies all WAL there is before it follows; slots keep what standbys need (the operator's own: 512MB)
  walMinSize: 32MB            # the same for files kept to be written again (PostgreSQL's own: 80MB)
  operatorReplicas: 2         # alone, the operator may be on the very node that is lost with the primary
  operatorLeaseSeconds: 6     # s; how long the second operator waits for the first: less than a node takes to be called silent
  operatorRenewSeconds: 4     # s; must be less than the lease
  operatorCpu: "1"            # it works for seconds in a failover; a tenth of a processor, as it comes, makes them tens
  operatorTcpRetries: 3       # a silent machine that it had just asked costs it 3 s and not 30; kubelets must allow net.ipv4.tcp_retries2
  operatorDnsTimeout: 1       # s; then it asks again, in time to reach its plugin
  standbyTcpTimeout: 3000     # ms; until a standby gives up a silent primary, after asking it at half of walReceiverTimeout; nobody is promoted before
  tolerationSeconds: 0        # s; a silent node's instances leave the operator's list, and it stops asking them

pooler:
  replicas: 2                 # one can be drained or lost
  poolSize: 10                # server connections of each pooler
  connectTimeout: 4           # s; a connect into the void is given up before it eats the failover's budget, a slow login is not
  loginRetry: 1               # s; PgBouncer's own 15 s would be added to every failover
  queryWaitTimeout: 5         # s; a client waits no longer than this for a server connection (its own default: 120 s)
  queryTimeout: 15            # s; a query on a frozen primary is given up before another one is there; a commit that waits for a standby is not: its session would stay, and a new one come
  drainSeconds: 5             # s; endpoints forget a leaving pod in one or two seconds

qdrant:
  peers: 3                    # one per zone; a majority of them survives the loss of any one
  minAvailable: 2             # the page's PodDisruptionBudget, and what a quorum needs
  shards: 3                   # each peer spreads the writes of its own
  replicationFactor: 3        # the default of 1 loses a third of the points with each peer
  writeConsistencyFactor: 2   # acknowledged on two peers: with 1, a write could be on the lost one alone
  dimensions: 32              # of the vectors; enough to tell memories apart, and requests stay small
  tickPeriodMs: 100           # ms, Qdrant's default: a new leader after 2 to 4 s
  drainSeconds: 3             # s; endpoints forget a leaving peer in one or two seconds
  metricsPrefix: qdrant_      # the page's alerts name their metrics so
  storage: 1Gi

api:
  minReplicas: 3              # the page's minimum
  maxReplicas: 10             # the page's; the spread over nodes and zones has room for it on six workers
  targetCpu: 70               # %, the page's
  targetMemory: 80            # %, the page's
  scaleDownAfterSeconds: 120  # Kubernetes' own 300 s of looking back would hold a testbed's replicas far into the next run
  cpu: 50m                    # a replica of the offline API takes a fifth of this idle; the page's 500m would not fit a laptop
  memory: 64Mi                # and a third of this
  minAvailable: 2             # the page's PodDisruptionBudget: one may be away
  drainDelay: 5s              # serves on while endpoints forget it
  startDelay: 0s              # test hook: a planted replica that starts too slowly

cache:
  instances: 2                # the page's "primary + replica": one per zone
  appendOnly: "yes"           # what is acknowledged was handed to the system: the death of a process, or of both, loses nothing
  appendFsync: everysec       # a second of a machine's life at most; every write on disk before its answer is not what a cache is for
  maxMemory: 128mb
  replicationTimeoutSeconds: 5 # s; a replica of a silent master, a master of a silent replica: both notice
  storage: 256Mi
  operatorReplicas: 2         # Dragonfly's operator comes alone; alone, it can be on the very node that takes the master away
  operatorLeaseSeconds: 12    # s; what the loss of the working operator together with the master adds; with 6 it ends for a blip of 5 s
  operatorRetrySeconds: 5     # s; as Dragonfly's operator
  patienceSeconds: 10         # s; how long an instance that may hold newer data is waited for when nobody is sure to have it
  tolerationSeconds: 0        # s; until a silent node's pod is deleted: only then is another one made the primary

# The servers tell one another of updates through PostgreSQL. That couples them to its failover, as Redis would couple them to the
# cache's; but only the driver for PostgreSQL can be told to notice a primary that fell silent.
opal:
  name: opal-server           # the page's label; the chart's pods are labelled aeterna-opal-server, and the page's selectors miss them
  replicas: 2                 # the page's minimum
  minAvailable: 1             # the page's PodDisruptionBudget
  keepaliveIdle: 3            # s; with the next two: a silent backbone is given up after 6 s, OPAL's own 60 s would be the whole budget
  keepaliveInterval: 1        # s
  keepaliveCount: 3
  reconnectBackoffMax: 1      # s; OPAL's own 30 s would be added to every failover
  resyncSettle: 2             # s; the other server reconnects as well before what was held back is sent again
  drainSeconds: 3             # s; endpoints forget a leaving pod in one or two seconds

monitoring:
  scrapeInterval: 5s          # a failover takes tens of seconds; asked every 60 s, as is the default, it would fall between two looks
  scrapeTimeout: 4s           # below the interval
  kubeletInterval: 15s        # a kubelet's metrics cost it most; volumes fill slowly
  databaseInterval: 15s       # each look at an instance of PostgreSQL makes a dozen connections, each a process
  promiseFor: 30s             # what the page allows service to be away
  soonFor: 10s                # for what must never be, or is already the outcome of a long wait; two looks
  slowFor: 1m                 # for what is normal for a while during updates and scaling
  replicationLagBytes: 1000000 # the page's 1 MB
  slowSyncMillis: 200         # ms; SSDs need 1 to 10, throttled ones hundreds; the testbed's many databases on one disk up to 100
  leastFreeShare: 0.05        # of a volume that has a file system of its own

# The API and the pooler, which can run anywhere.
stateless:
  evictAfterSeconds: 120      # s on a node that is not ready (Kubernetes' own: 300); sooner, they all start elsewhere amid its failovers or its reboot, and starve the replicas that serve

backup:
  schedule: "0 2 * * *"       # the page's: 2 AM UTC, every day
  retention: 2d               # as long as the database can be restored to a time
  storage: 2Gi
  switchEvery: 60             # s; WAL is handed over at least this often while anything is written: the loss window of the archive
  ioTimeout: 10               # s of silence of the object store, then WAL is handed over anew; its own 60 s would hold a stopping primary
  fetchPatience: 2            # s; the same for a standby that asks the archive: it is not promoted meanwhile
  pluginReplicas: 2           # the operator does nothing without the plugin; alone, it can be on the very node that takes the primary away

# What it cannot be, and where: `./chaos up` lists it, and fails on anything else. Kind, object, number of zones, reason.
expected:
  zone-loss:
    aeterna-postgres:
      1 zone: "there is no other zone"
      2 zones: "of three instances in two zones, two are in one; what is left may not acknowledge anything alone"
    aeterna-qdrant:
      1 zone: "there is no other zone"
      2 zones: "of three voters in two zones, two are in one; three zones are needed"
