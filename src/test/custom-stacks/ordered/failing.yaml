# Replaces the stack of stack.yaml. The deployment must stop with the Job's log.
stack: ordered
deploy:
  - failing-job.yaml
  - ../../../../examples/website/website.yaml
clients:
  web: {http: "web:80/"}
promises: {recoveryTime: 30s, redundancyTime: 3m}
