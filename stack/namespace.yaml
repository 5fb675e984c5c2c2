apiVersion: v1
kind: Namespace
metadata:
  name: aeterna
  annotations:
    # How it was deployed last, for whoever looks later.
    aeterna.chaos/profile: "${profile.name}"
    aeterna.chaos/upstream: "${stack.upstream}"
    aeterna.chaos/left-out: "${stack.leftOut}"
