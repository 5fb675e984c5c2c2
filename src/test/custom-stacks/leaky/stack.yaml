# src/test/secrets.sh runs this stack.
stack: leaky
deploy:
  - helm: chart
clients:
  visitor: {http: "web:8080/", every: 200ms, deadline: 3s}
promises: {recoveryTime: 5s, redundancyTime: 2m}
observation: {window: 5s, errorBudget: 5%, baseline: 6s, quiet: 6s, timeout: 2m}
experiments:
  restart:
    fault: {kill-pod-abruptly: {label: app=web}}
    expected: "BROKEN (recoveryTime under 60s): the only pod fails for its first 20 s"
