stack: garage
deploy: app.yaml
clients:
  orders: {http: "store:8080/", write: {put: "${value}", to: "/items/${id}"}, read: "/items/${id}"}
promises: {recoveryTime: 1s, redundancyTime: 40s, noDataLoss: [orders]}
observation: {window: 3s, errorBudget: 5%, baseline: 3s, quiet: 5s, timeout: 40s}
experiments:
  restart:
    fault: {kill-pod-gracefully: {workload: store}}
