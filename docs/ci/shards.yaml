# Splits a stack's experiments between two runners. Require the job `merge`: it fails if a shard is missing. See ../guides/running.md.
name: chaos-shards
on:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  shard:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        shard: [1/2, 2/2]
    steps:
      - uses: actions/checkout@v6
      - id: chaos
        uses: YOUR_ORG/aeterna-chaos/action@COMMIT
        with:
          stack: stack.yaml
          shard: ${{ matrix.shard }}

  merge:
    needs: shard
    if: always() # GitHub counts a required job that was skipped as passed.
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
      - id: chaos
        uses: YOUR_ORG/aeterna-chaos/action@COMMIT
        with:
          merge: true
