stack: website
deploy: [website.yaml, uploads.yaml]
clients:
  visitor: {http: "web:80/"}
  files: {webdav: "uploads:80/files"}
promises:
  noDataLoss: [files]
  recoveryTime: 20s
  redundancyTime: 2m
  consecutiveFailures: {visitor: 100}
experiments:
  unready-pod:
    fault: {hide-file: {workload: web, path: /run/ready}, duration: 20s}
