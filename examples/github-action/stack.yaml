stack: hello
deploy: {manifests: k8s}
build:
  hello: {context: .}
clients:
  visitor: {http: "web:80/hello"}
promises:
  recoveryTime: 5s
  redundancyTime: 2m
