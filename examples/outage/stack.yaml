stack: outage
deploy: {manifests: web.yaml}
clients:
  visitor: {http: "web:80/"}
promises:
  recoveryTime: 5s
  redundancyTime: 2m
experiments:
  pod-deleted:
    fault: {kill-pod-gracefully: {workload: web}}
