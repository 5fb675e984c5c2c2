apiVersion: v1
kind: Namespace
metadata:
  name: aeterna
  annotations:
    # Records how the stack was last deployed.
    aeterna.chaos/profile: "${profile.name}"
    aeterna.chaos/upstream: "${stack.upstream}"
    aeterna.chaos/left-out: "${stack.leftOut}"
