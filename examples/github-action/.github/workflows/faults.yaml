# Injects faults into the default branch each night.
name: faults
on:
  schedule:
    - cron: "0 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  chaos:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6

      - uses: YOUR_ORG/aeterna-chaos/action@COMMIT
        with:
          stack: stack.yaml
          # Without select, node failures run too. They need a recoveryTime of about 70s.
          select: kill-pod-gracefully kill-pod-abruptly drain-node
