# Patroni with asynchronous replication, its default. BROKEN: the promoted standby lacks acknowledged writes.
stack: patroni-async-failover
namespace: patroni
deploy: [asynchronous.yaml, patroni.yaml]
clients:
  writer: {postgres: "primary:5432/postgres", secret: db, every: 250ms, deadline: 5s}
leaders:
  db: {label: role=master}
promises:
  recoveryTime: 1m
  redundancyTime: 3m
  noDataLoss: [writer]
observation: {window: 5s, errorBudget: 5%, baseline: 5s, quiet: 10s, slowMargin: 1s, timeout: 3m}    # suits a small machine
experiments:
  primary-cut-off-then-hangs:
    fault:
      in-sequence:
        pause: 3s
        faults:
          - partition-leader: {leader: db}
          - freeze-pod: {leader: db}
