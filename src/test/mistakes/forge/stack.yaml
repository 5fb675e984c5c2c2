stack: forge
deploy: app.yaml
clients:
  visitor: {http: "web:8080/", every: 100ms}
promises: {recoveryTime: 5s, redundancyTime: 40s}
observation: {window: 3s, errorBudget: 5%, baseline: 3s, quiet: 5s, timeout: 40s}
experiments:
  crash:
    fault: {kill-pod-abruptly: {workload: web}}
