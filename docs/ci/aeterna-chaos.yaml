# A workflow for GitHub Actions: copy it into .github/workflows/. Each job of the matrix runs one shard on its own runner, and the
# last job merges them. Require that job: it fails if a shard is missing.
#
#   nightly   runs every scenario of the catalogue once
#   gate      runs on tags. Repeats the group `gate` until a sequential test against reports/baseline.json reaches a decision.
#   baseline  records a baseline on these runners. Run it manually before the first gate, and commit baseline.json from its artifact.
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
  shard:
    # Public repositories get 4 CPUs and 16 GB. The standard runner of a private repository has too little memory: use a larger one.
    runs-on: ubuntu-24.04
    timeout-minutes: 360 # The limit of hosted runners. If a gate needs more, add shards.
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    steps:
      - name: Free disk space
        run: |
          sudo rm -rf /usr/share/dotnet /usr/local/lib/android /usr/local/.ghcup /opt/hostedtoolcache/CodeQL
          docker image prune --all --force
          df -h /
      - uses: actions/checkout@v4
      # A rerun resumes the earlier attempt, so that it cannot replace a BROKEN result with a luckier one.
      - name: Download the earlier attempt
        if: github.run_attempt != '1'
        uses: actions/download-artifact@v4 # Fails if that attempt left no artifact. Start a new workflow run then.
        with:
          name: chaos-shard-${{ matrix.shard }}
          path: reports
      - name: Run the shard
        id: run
        timeout-minutes: 340 # Leaves time to upload partial results.
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
          SCENARIO: ${{ inputs.scenario }}
        run: |
          case $MODE in
            nightly) set -- ${SCENARIO:+"$SCENARIO"} ;;
            gate) set -- "${SCENARIO:-gate}" --trials auto --gate ;;
            baseline) set -- "${SCENARIO:-gate}" --trials auto ;;
          esac
          if [ "$GITHUB_RUN_ATTEMPT" != 1 ]; then set -- "$@" --resume latest; fi
          ./chaos run "$@" --shard "$SHARD" --seed "$GITHUB_RUN_ID"
      - name: Upload the shard
        if: always() && steps.run.outcome != 'skipped'
        uses: actions/upload-artifact@v4
        with:
          name: chaos-shard-${{ matrix.shard }}
          path: reports/2*/
          overwrite: true # A resumed shard includes its earlier attempts.
          retention-days: 7

  merge:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          pattern: chaos-shard-*
          path: shards
      # Exit codes: 0 passed, 1 a broken promise or a regression, 2 a usage or environment error, 3 not enough evidence.
      - name: Merge the shards and apply the gate
        shell: bash # With pipefail, so that the exit code survives tee.
        run: |
          if [ "$MODE" = gate ]; then set -- --gate; fi
          ./chaos report --merge shards "$@" | tee verdicts.txt
      - name: Show the verdicts
        if: ${{ !cancelled() }}
        run: sed 's/^/    /' verdicts.txt >>"$GITHUB_STEP_SUMMARY"
      - name: Record the baseline
        if: ${{ !cancelled() && env.MODE == 'baseline' }}
        run: ./chaos baseline && cp reports/baseline.json reports/latest/
      - name: Upload the report
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: chaos-report
          path: reports/*-merged/
          overwrite: true
          retention-days: 30
