# redis.yaml with Redis's default, replica-serve-stale-data yes.
stack: stale-reads
deploy: {manifests: manifests/redis.yaml}
clients:
  cache: {redis: "cache-primary:6379"}
leaders:
  cache: {label: statefulset.kubernetes.io/pod-name=cache-0}
promises:
  recoveryTime: 5s
  redundancyTime: 2m
  staleReads: {cache: 6s}
observation: {baseline: 5s, quiet: 10s}
experiments:
  replica-cut-off:
    fault: {partition: {from: {follower: cache}, to: {leader: cache}}, duration: 15s}
    expected: "BROKEN (staleReads under 30s): the replica answers for as long as it is cut off"
