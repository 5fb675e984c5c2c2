stack: standby-reads
deploy: {manifests: manifests/postgres.yaml}
clients:
  db: {postgres: "db-primary:5432/app", secret: db, every: 200ms}
  asynchronous: {postgres: "db-primary:5432/app?options=-c%20synchronous_commit=off", secret: db, every: 200ms}
leaders:
  db: {label: statefulset.kubernetes.io/pod-name=db-0}
promises:
  recoveryTime: 30s
  redundancyTime: 2m
  staleReads: {db: 8s}
  monotonicReads: [db]
  noSeenValueLost: [db]
  linearizable: [db]
observation: {baseline: 5s, quiet: 10s}
experiments:
  primary-killed:
    fault: {kill-pod-abruptly: {leader: db}}
  standby-cut-off:
    fault: {partition: {from: {follower: db}, to: {leader: db}}, duration: 15s}
    promises: {recoveryTime: 5s}
    expected: "BROKEN (staleReads under 30s): a standby answers however far it is behind"
  asynchronous-commits:
    fault: {kill-pod-abruptly: {leader: db}}
    # A synchronous commit of the other client would flush the asynchronous ones too.
    promises: {linearizable: [asynchronous], staleReads: none, monotonicReads: none, noSeenValueLost: none}
    expected: "BROKEN (linearizable): commits that were only in memory are lost"
