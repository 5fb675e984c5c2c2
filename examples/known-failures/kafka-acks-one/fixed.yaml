# stack.yaml with acks=all, and a sync of every message so that it also survives a power cut. HELD.
stack: kafka-acks-all
namespace: kafka
deploy: [kafka.yaml]
nodeTimers: tuned    # assumes a cluster that notices a failed node in 10 s
clients:
  orders: {kafka: "kafka:9092", acks: all, topicConfig: {flush.messages: 1}, every: 500ms, deadline: 5s}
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
