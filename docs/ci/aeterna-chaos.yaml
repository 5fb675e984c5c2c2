# A ready workflow for GitHub Actions: copy it into .github/workflows/. Other systems need the same three commands.
# Nightly: the whole catalogue, once each. Gate: the group `gate` against reports/baseline.json, until a sequential test decides.
# Make that baseline first, on the same kind of runner: ./chaos run gate --trials auto && ./chaos baseline
name: aeterna-chaos
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      scenario:
        description: Only this scenario, by name (./chaos list)
        required: false
  push:
    tags: ["v*"]

concurrency:
  # One testbed per machine: a run never shares it.
  group: aeterna-chaos
  cancel-in-progress: false

jobs:
  nightly:
    if: github.event_name != 'push'
    runs-on: [self-hosted, linux, docker] # 4 cores and 16 GB; on fewer the measured times say more about the machine
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
      - name: Run
        env:
          CI: "true"
          SCENARIO: ${{ inputs.scenario }}
        # A VOID is repeated once if its cause does not depend on the outcome. An attempt that missed a limit is never repeated.
        run: ./chaos run ${SCENARIO:+"$SCENARIO"}
      - &report
        name: Report
        if: always()
        uses: actions/upload-artifact@v4
        with:
          name: chaos-report-${{ github.job }}
          path: reports/2*/
          retention-days: 30
      - &verdicts
        name: Verdicts
        if: always()
        run: ./chaos report | tee -a "$GITHUB_STEP_SUMMARY"
      - &down
        name: Remove the testbed
        if: always()
        run: ./chaos down

  gate:
    if: github.event_name == 'push'
    runs-on: [self-hosted, linux, docker]
    timeout-minutes: 1440 # An unchanged experiment needs about seven trials; each may use its whole budget.
    steps:
      - uses: actions/checkout@v4
      - name: Run, and compare with reports/baseline.json
        env:
          CI: "true"
        # 0 as expected and nothing worse, 1 a promise broken or something worse, 2 environment, 3 not enough evidence.
        run: ./chaos run gate --trials auto --trial-budget 45m --gate
      - *report
      - *verdicts
      - *down
