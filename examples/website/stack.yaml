stack: website
deploy: {manifests: website.yaml}
clients:
  visitor: {http: "web:80/"}
promises:
  recoveryTime: 70s    # Kubernetes routes to the pods of a failed node for up to 60 s
  redundancyTime: 2m
