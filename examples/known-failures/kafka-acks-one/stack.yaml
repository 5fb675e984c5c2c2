# Kafka with acks=1. BROKEN: a leader that is cut off acknowledges messages, and drops them when it rejoins.
stack: kafka-acks-one
namespace: kafka
deploy: [kafka.yaml]
nodeTimers: tuned    # assumes a cluster that notices a failed node in 10 s
clients:
  orders: {kafka: "kafka:9092", acks: 1, every: 500ms, deadline: 5s}
leaders:
  partition: {client: orders, members: app=kafka}
promises:
  recoveryTime: 45s
  redundancyTime: 4m
  noDataLoss: [orders]
observation: {errorBudget: 10%, baseline: 10s, quiet: 10s, slowMargin: 1s, timeout: 4m}    # suits a small machine
experiments:
  leader-cut-off:
    fault: {partition-leader: {leader: partition}, duration: 25s}
    promises: {recoveryAfterHealing: 45s}
  power-cut:
    fault: {power-cut: {workload: kafka, pick: all}, duration: 5s}
    promises: {recoveryAfterHealing: 150s}
    blastRadius: {zones: 3}
