# stack.yaml with sync_interval: always. HELD.
stack: nats-sync-always
namespace: nats
deploy: [sync-always.yaml, nats.yaml]
nodeTimers: tuned    # assumes a cluster that notices a failed node in 10 s
clients:
  orders:
    image: busybox:1.37.0
    command: [sh, /chaos/client.sh]
    files: client.sh
    service: nats:4222
    rate: 5
promises:
  recoveryTime: 30s
  redundancyTime: 4m
  noDataLoss: orders
observation:
  errorBudget: 2%  # one request in a window of 10 s
  timeout: 4m
experiments:
  power-cut:
    fault: {power-cut: {workload: nats, pick: all}, duration: 5s}
    promises: {recoveryAfterHealing: 150s}
    blastRadius: {zones: 3}
