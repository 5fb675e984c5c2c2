# HikariCP and the PostgreSQL driver with their defaults. BROKEN: all ten connections wait for the dead pod for ever.
stack: pool-defaults
deploy: [defaults.yaml, app.yaml]
nodeTimers: tuned    # assumes a cluster that notices a failed node in 10 s
clients:
  user: {http: "web:8080/", every: 200ms}
promises: {recoveryTime: 30s, redundancyTime: 2m}
observation: {errorBudget: 5%, quiet: 10s, timeout: 130s}
experiments:
  in-flight:
    fault: {power-off-node: {workload: database, inFlight: true}, duration: 10s}
    promises: {recoveryAfterHealing: 2m}
