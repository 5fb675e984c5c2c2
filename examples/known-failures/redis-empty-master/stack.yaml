# Redis with Sentinel and without persistence. BROKEN: the master restarts empty, and its replicas copy it.
stack: redis-empty-master
namespace: redis
deploy: [persistence-off.yaml, manifests]
clients:
  writer: {redis: "master:6379", every: 250ms, deadline: 5s}
leaders:
  redis: {client: writer}
promises:
  recoveryTime: 90s              # a failover starts after a minute
  redundancyTime: 2m
  noDataLoss: [writer]
observation: {window: 5s, errorBudget: 5%, baseline: 5s, quiet: 10s, slowMargin: 1s, timeout: 2m}    # suits a small machine
experiments:
  master-restarts:
    fault: {kill-pod-abruptly: {leader: redis}}
    promises: {recoveryTime: 50s}
