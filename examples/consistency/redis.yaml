stack: fresh-reads
deploy: [manifests/refuse-stale-reads.yaml, manifests/redis.yaml]
clients:
  cache: {redis: "cache-primary:6379"}
leaders:
  cache: {label: statefulset.kubernetes.io/pod-name=cache-0}
promises:
  recoveryTime: 30s
  redundancyTime: 2m
  staleReads: {cache: 6s}
  monotonicReads: [cache]
  noSeenValueLost: [cache]
  linearizable: [cache]
observation: {baseline: 5s, quiet: 10s}
experiments:
  replica-cut-off:
    fault: {partition: {from: {follower: cache}, to: {leader: cache}}, duration: 15s}
    promises: {recoveryTime: 5s}
  replica-killed:
    fault: {kill-pod-abruptly: {follower: cache}}
    promises: {recoveryTime: 5s}
  primary-killed:
    fault: {kill-pod-abruptly: {leader: cache}}
  primary-loses-volume:
    fault: {lose-volume: {leader: cache}}
    promises: {recoveryTime: 90s}
    expected: "BROKEN (linearizable, staleReads, monotonicReads, noSeenValueLost): the empty primary wipes its replicas"
