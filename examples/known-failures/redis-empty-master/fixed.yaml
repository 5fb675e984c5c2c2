# The same with an append-only file. HELD: the master restarts with its data.
stack: redis-empty-master-fixed
namespace: redis
deploy: [persistence-on.yaml, manifests]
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
