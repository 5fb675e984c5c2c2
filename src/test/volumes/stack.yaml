# The stack starts only if nodes share its ReadWriteMany volume. The drain is VOID, because its other volume cannot move.
stack: volumes
deploy: app.yaml
clients:
  user: {http: "web:8080/", every: 500ms}
promises: {recoveryTime: 30s, redundancyTime: 2m}
observation: {errorBudget: 5%, quiet: 10s}
experiments:
  drain:
    fault: {drain-node: {workload: web}, duration: 40s}
