# Runs the website example and the smoke group on upstream's images. With --image-source real, nothing falls back to a local build.
name: upstream-images
on:
  schedule:
    - cron: "43 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  chaos:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
        select: [power-off-node, smoke]
        include:
          - select: power-off-node
            stack: examples/website/stack.yaml
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: ./action
        with:
          free-disk: true
          stack: ${{ matrix.stack }}
          select: ${{ matrix.select }}
          arguments: --image-source=real
          name: ${{ matrix.select }}-${{ strategy.job-index }}
