# The same in strict synchronous mode. HELD: the primary acknowledges only what its successor has.
stack: patroni-async-failover-fixed
namespace: patroni
deploy: [synchronous.yaml, patroni.yaml]
clients:
  writer: {postgres: "primary:5432/postgres", secret: db}
leaders:
  db: {label: role=master}
promises:
  recoveryTime: 50s
  redundancyTime: 2m
  noDataLoss: [writer]
observation: {baseline: 5s, quiet: 10s, timeout: 2m}
experiments:
  primary-cut-off-then-hangs:
    fault:
      in-sequence:
        pause: 3s
        faults:
          - partition-leader: {leader: db}
          - freeze-pod: {leader: db}
