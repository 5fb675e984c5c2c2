# The same shop with a defect: its services return errors when they cannot reach their upstream. Both experiments are BROKEN.
stack: fallbacks
deploy: {kustomize: no-fallback}
clients:
  visitor: {http: "web:8082/"}
leaders:
  catalog: {label: role=leader, members: app=catalog}
promises:
  recoveryTime: 5s
  redundancyTime: 1m
observation: {window: 3s, errorBudget: 5%, baseline: 3s, quiet: 5s, timeout: 1m}    # short, to keep the example fast
experiments:
  leader-cut-off:
    fault: {partition-leader: {leader: catalog}, duration: 10s}
  catalog-unreachable:
    fault:
      cut-dependency: {from: {workload: web}, to: {service: catalog}}
      duration: 10s
