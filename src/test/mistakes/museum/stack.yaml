stack: museum
deploy: app.yaml
nodeTimers: tuned    # assumes a cluster that notices a failed node in 10 s
clients:
  visitor: {http: "web:8080/"}
promises: {recoveryTime: 20s, redundancyTime: 1m}
observation: {window: 3s, errorBudget: 5%, baseline: 3s, quiet: 5s, timeout: 1m}
experiments:
  outage:
    fault: {power-off-node: {workload: web}}
