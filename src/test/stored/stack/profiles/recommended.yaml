# The stack as it should be run: each value with its reason. A manifest names a value as ${postgres.ttl}.
# What keeps the page's promises beyond values (spread that can be kept when a zone is gone, tolerations, budgets that neither
# overlap nor deadlock, alerts over metrics that exist) is in the manifests, each with its reason beside it.
#
# The budget behind the numbers: the page promises service again within 30 s, whatever dies.

postgres:
  instances: 3                # one per zone: one can be lost and a primary with a confirming standby remains
  synchronousMode: quorum     # any standby may confirm, and only one that did may be promoted
  synchronousNodeCount: 1     # with 2 of 2, the loss of one standby would stop every write
  synchronousModeStrict: true # with no standby left, wait instead of acknowledging what one disk alone holds
  synchronousStandbyNames: "" # Patroni names them, by who really keeps up; a fixed list would wait for the dead as well
  failsafeMode: true          # a control plane outage alone must not demote: the primary stays while all members still answer it
  ttl: 20                     # s; the least Patroni accepts: what a silently dead primary costs before anyone may take over
  loopWait: 2                 # s; how often the lock is renewed and a dead process is noticed
  retryTimeout: 5             # s; loopWait + 2 x retryTimeout must fit into ttl, or a primary could outlive its lock
  primaryStartTimeout: 0      # s; fail over at once when the primary's process dies: crash recovery takes as long as it takes
  primaryStopTimeout: 5       # s; a primary that does not stop is killed: nothing it acknowledged is only there
  maxConnections: 100         # both poolers' pools three times over: connections to a hung primary linger on its side
  storage: 1Gi

pooler:
  replicas: 2                 # one can be drained or lost
  poolSize: 10                # server connections of each pooler
  connectTimeout: 4           # s; a connect into the void is given up before it eats the failover's budget, a slow login is not
  loginRetry: 1               # s; PgBouncer's own 15 s would be added to every failover
  queryWaitTimeout: 5         # s; a client waits no longer than this for a server connection (its own default: 120 s)
  queryTimeout: 5             # s; a query on a frozen primary is given up: the network never reports that one dead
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
  shutdownSeconds: 5          # s; a leaving master waits for its replica
  drainSeconds: 3             # s; the operator hands over in less than one; endpoints forget a leaving pod in one or two
  storage: 256Mi
  operatorReplicas: 2         # Dragonfly's operator comes alone; alone, it can be on the very node that takes the master away
  operatorLeaseSeconds: 12    # s; what the loss of the working operator together with the master adds; with 6 it ends for a blip of 5 s
  operatorRetrySeconds: 5     # s; as Dragonfly's operator
  patienceSeconds: 10         # s; how long an instance that may hold newer data is waited for when nobody is sure to have it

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
  promiseFor: 30s             # what the page allows service to be away
  soonFor: 10s                # for what must never be, or is already the outcome of a long wait; two looks
  slowFor: 1m                 # for what is normal for a while during updates and scaling
  replicationLagBytes: 1000000 # the page's 1 MB
  slowSyncMillis: 200         # ms; SSDs need 1 to 10, throttled ones hundreds; the testbed's many databases on one disk up to 100
  leastFreeShare: 0.05        # of the volume; the testbed's volumes share the machine's disk

# The API and the pooler, which can run anywhere.
stateless:
  evictAfterSeconds: 10       # s on a node that is not ready or unreachable; Kubernetes' own 300 s would be the whole outage

backup:
  schedule: "0 2 * * *"       # the page's: 2 AM UTC, every day
  retentionFull: 2            # yesterday's stays until today's is whole
  storage: 2Gi
  switchEvery: 60             # s; WAL is handed over at least this often while anything is written: the loss window of the archive
  archiveTimeout: 10          # s; how long one hand-over may take before PostgreSQL is told that it failed and asks again
  ioTimeout: 10               # s of silence of the object store (pgBackRest's own default, 60 s, would hold a stopping primary's archiver)
  queueMax: 256MiB            # waiting WAL beyond this is given up: better a gap in the archive than a primary without disk or writes
  fetchPatience: 2            # s; how long a standby waits for a file from the archive: it is not promoted meanwhile

# What it cannot be, and where: `./chaos up` lists it, and fails on anything else. Kind, object, number of zones, reason.
expected:
  zone-loss:
    aeterna-postgres:
      2 zones: "of three instances in two zones, two are in one; what is left may not acknowledge anything alone"
    aeterna-qdrant:
      2 zones: "of three voters in two zones, two are in one; three zones are needed"
