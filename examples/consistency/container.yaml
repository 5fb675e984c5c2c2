# The store of redis-stale.yaml, through a container client.
stack: stale-reads
deploy: {manifests: manifests/redis.yaml}
clients:
  cache:
    image: redis:7.0.15
    command: [sh, /chaos/client.sh]
    files: client.sh
    service: cache-primary:6379
    rate: 4
leaders:
  cache: {label: statefulset.kubernetes.io/pod-name=cache-0}
promises:
  recoveryTime: 30s
  redundancyTime: 2m
  staleReads: {cache: 6s}
  linearizable: [cache]
observation: {baseline: 5s, quiet: 10s}
experiments:
  replica-killed:
    fault: {kill-pod-abruptly: {follower: cache}}
    promises: {recoveryTime: 5s, staleReads: {cache: 1m}}
  replica-cut-off:
    fault: {partition: {from: {follower: cache}, to: {leader: cache}}, duration: 15s}
    promises: {recoveryTime: 5s}
    expected: "BROKEN (staleReads under 30s): the replica answers for as long as it is cut off"
  primary-loses-volume:
    fault: {lose-volume: {leader: cache}}
    promises: {recoveryTime: 90s, staleReads: none}
    expected: "BROKEN (linearizable): the primary comes back empty"
