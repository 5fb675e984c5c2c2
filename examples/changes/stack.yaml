# Changes to a sound web service. Every experiment is HELD, except the release that drops connections.
# Run it with --image-source local-node, because upstream's k3s cannot stop only its kubelet.
stack: changes
deploy: [web, budget.yaml, worker.yaml]
clients:
  visitor: {http: "web:80/", every: 20ms, deadline: 1s}
promises: {recoveryTime: 3s, redundancyTime: 1m, errorRate: 0.1%}
observation: {window: 3s, baseline: 3s, quiet: 5s, timeout: 1m}    # short, to keep the example fast
experiments:
  node-upgrade:
    fault: {upgrade-nodes: {pause: 1s}}
  release:
    fault: {apply: v2, duration: 5s}
  bad-release:
    fault: {apply: dropping, duration: 10s}
  new-image:
    fault: {upgrade-image: {workload: worker, image: "busybox:1.37.0"}, duration: 5s}
  command:
    fault: {run: kubectl set env deployment/worker MODE=fast, duration: 5s}
  joint-restart:
    fault: {together: {faults: [{roll-out: {workload: web}}, {roll-out: {workload: worker}}]}}
  kubelet-stops:
    fault: {stop-kubelet: {workload: web}, duration: 5s}
