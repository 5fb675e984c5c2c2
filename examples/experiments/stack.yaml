# A shop whose services answer with stale data when they cannot reach their upstream. Every experiment is HELD.
stack: fallbacks
deploy: {kustomize: manifests}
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
  bridge:
    fault: {partition-bridge: {members: catalog}, duration: 10s}
  catalog-slow:
    fault:
      delay-dependency: {from: {workload: web}, to: {service: catalog}, delay: 1s}
      duration: 10s
    promises:
      latency: {p90: 900ms}      # the frontend gives up on the catalog after 600 ms
  catalog-rolled-out:
    fault: {roll-out: {workload: catalog}}
  each-follower-crashes:
    fault: {kill-container: {followers: catalog, pick: each, container: nginx}}
