# Overlapping faults for the shop in stack.yaml.
# ./chaos run --stack examples/experiments/stack.yaml --experiments examples/experiments/overlap.yaml catalog-in-trouble
experiments:
  catalog-in-trouble:
    fault:
      schedule:
        steps:
          - {at: 0s, duration: 20s, fault: {partition-leader: {leader: catalog}}}
          - {at: 2s, duration: 12s, fault: {freeze-pod: {follower: catalog}}}
          - {at: 5s, sameTarget: true, fault: {kill-pod-abruptly: {follower: catalog}}}
