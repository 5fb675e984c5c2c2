stack: hello
deploy: {manifests: k8s}
clients:
  visitor: {http: "web:80/hello"}
promises:
  recoveryTime: 5s
  redundancyTime: 2m
