# Two namespaces, a command, hooks and a Job. Each step fails if it runs too early.
stack: ordered
deploy:
  - {manifests: ../../../../examples/website/website.yaml, namespace: ordered-backend}
  - run: ../../../../chaos kubectl create configmap greeting --from-literal=text=hello -n "$CHAOS_NAMESPACE"
    once: true
  - hooks.yaml
  - ../../../../examples/website/website.yaml
clients:
  web: {http: "web:80/"}
promises: {recoveryTime: 30s, redundancyTime: 3m}
