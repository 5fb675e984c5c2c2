stack: compared
deploy: {manifests: web.yaml}
clients:
  visitor: {http: "web:80/"}
promises:
  recoveryTime: 20s
  redundancyTime: 2m
