stack: hotel
deploy: app.yaml
clients:
  visitor: {http: "web:8080/"}
promises: {recoveryTime: 5s, redundancyTime: 40s}
observation: {window: 3s, errorBudget: 5%, baseline: 3s, quiet: 5s, timeout: 40s}
experiments:
  failure:
    fault: {fail-pod: {workload: web}, duration: 10s}
