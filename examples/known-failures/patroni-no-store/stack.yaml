# Patroni with Kubernetes as its store. BROKEN: the primary turns read-only while the API server is unreachable.
stack: patroni-no-store
namespace: patroni
deploy: [failsafe-off.yaml, ../patroni-async-failover/patroni.yaml]
clients:
  writer: {postgres: "primary:5432/postgres", secret: db, every: 250ms, deadline: 5s}
leaders:
  db: {label: role=master}
promises:
  recoveryTime: 15s
  redundancyTime: 2m
  noDataLoss: [writer]
observation: {window: 5s, errorBudget: 5%, baseline: 5s, quiet: 10s, slowMargin: 1s, timeout: 2m}    # suits a small machine
experiments:
  store-unreachable:
    fault: {control-plane-outage: {}, duration: 40s}    # twice the lifetime of the leader lock
