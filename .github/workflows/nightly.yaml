# Runs Aeterna's scenarios. docs/guides/github-actions.md describes the action.
#
#   nightly   runs the catalogue once
#   gate      runs on tags. Checks the promises of the group `gate`, and compares its times with .github/chaos-baseline.json if that exists.
#   baseline  records a baseline on these runners. Commit baseline.json from its artifact as .github/chaos-baseline.json.
name: aeterna-chaos
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      mode:
        description: What to run
        type: choice
        options: [nightly, gate, baseline]
        default: nightly
      scenario:
        description: Only this scenario or group (./chaos list)
        required: false
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  MODE: ${{ github.event_name == 'push' && 'gate' || inputs.mode || 'nightly' }}

jobs:
  chaos:
    # Public repositories get 4 CPUs and 16 GB. The standard runner of a private repository has too little memory: use a larger one.
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v6
      - uses: ./action
        with:
          free-disk: true
          arguments: --image-source=real # A run must not pass on a substitute.
          select: ${{ inputs.scenario || (env.MODE != 'nightly' && 'gate' || '') }}
          gate: ${{ env.MODE == 'gate' }}
          baseline: ${{ env.MODE == 'gate' && hashFiles('.github/chaos-baseline.json') != '' && '.github/chaos-baseline.json' || '' }}
          record-baseline: ${{ env.MODE == 'baseline' }}
          trials: ${{ env.MODE == 'baseline' && '5' || '' }}
