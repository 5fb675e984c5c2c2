name: aeterna-chaos
description: Injects faults into a stack on a disposable Kubernetes cluster, and checks its recovery time and its data. See docs/guides/github-actions.md.

inputs:
  stack:
    description: The stack file, relative to the workspace. Empty for Aeterna's stack.
  chart:
    description: The directory or archive of Aeterna's Helm chart, relative to the workspace. Empty for the substitute API.
  values:
    description: The values files of that chart, one on each line.
  rate:
    description: Scales the request rates of Aeterna's scenarios, such as 25%.
  select:
    description: Faults, experiments, scenarios or groups, separated by white space. Empty for the default selection.
  trials:
    description: The number of trials of each experiment, or auto.
  gate:
    description: Whether to apply the release gate.
    default: "false"
  baseline:
    description: The baseline file of the gate, relative to the workspace.
  against:
    description: A git revision, another stack file or another chart. The gate upgrades it to the stack under load, rolls back, and fails if the stack has become slower.
  images:
    description: Replacements for the stack's images, as NAME=REFERENCE, separated by white space. The stack file's build key builds the others.
  against-images:
    description: The same for the version that the input against names.
  budget:
    description: The time for the gate's run, such as 20m. What is undecided then is unproven.
  record-baseline:
    description: Whether to write baseline.json into the report.
    default: "false"
  shard:
    description: Run only part I of N, written as I/N.
  merge:
    description: Whether to merge the shards that have the same name, instead of running experiments.
    default: "false"
  arguments:
    description: More arguments for the harness, one on each line.
  name:
    description: The prefix of the artifact's name. Only shards and their merge may share it within a workflow run.
    default: chaos
  testbed:
    description: The name of the testbed. Empty for aeterna-chaos.
  keep-testbed:
    description: Whether to leave the testbed running.
    default: "false"
  free-disk:
    description: Whether to delete the Android, .NET, Haskell, Swift and CodeQL toolchains of a GitHub-hosted runner before the run.
    default: "false"
  java-version:
    description: The JDK to set up. Empty to use the runner's.
    default: "25"
  retention-days:
    description: How long to keep the artifact.
    default: "30"

outputs:
  exit-code:
    description: 0 passed, 1 an unexpected verdict or a regression, 2 a usage or environment error, 3 not enough evidence.
    value: ${{ steps.publish.outputs.exit-code }}
  summary:
    description: The path of the Markdown file that the job page shows.
    value: ${{ steps.publish.outputs.summary }}
  report:
    description: The path of the run's directory. Empty if no run began.
    value: ${{ steps.publish.outputs.report }}
  artifact-url:
    description: The address of the uploaded report.
    value: ${{ steps.upload.outputs.artifact-url }}

# Inputs reach the scripts only through the environment, so that the shell never interprets them.
runs:
  using: composite
  steps:
    - name: Check the inputs
      id: plan
      shell: bash
      env:
        INPUT_STACK: ${{ inputs.stack }}
        INPUT_CHART: ${{ inputs.chart }}
        INPUT_VALUES: ${{ inputs.values }}
        INPUT_RATE: ${{ inputs.rate }}
        INPUT_SELECT: ${{ inputs.select }}
        INPUT_TRIALS: ${{ inputs.trials }}
        INPUT_GATE: ${{ inputs.gate }}
        INPUT_BASELINE: ${{ inputs.baseline }}
        INPUT_AGAINST: ${{ inputs.against }}
        INPUT_IMAGES: ${{ inputs.images }}
        INPUT_AGAINST_IMAGES: ${{ inputs.against-images }}
        INPUT_BUDGET: ${{ inputs.budget }}
        INPUT_RECORD_BASELINE: ${{ inputs.record-baseline }}
        INPUT_SHARD: ${{ inputs.shard }}
        INPUT_MERGE: ${{ inputs.merge }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_NAME: ${{ inputs.name }}
        INPUT_TESTBED: ${{ inputs.testbed }}
        INPUT_KEEP_TESTBED: ${{ inputs.keep-testbed }}
        INPUT_FREE_DISK: ${{ inputs.free-disk }}
        JOB_INDEX: ${{ strategy.job-index }}
      run: exec "$GITHUB_ACTION_PATH/plan.sh"

    - name: Download the previous attempt or the shards
      id: download
      if: steps.plan.outputs.download != ''
      continue-on-error: true # The next step fails instead, with an explanation.
      uses: actions/download-artifact@v7
      with:
        pattern: ${{ steps.plan.outputs.download }}
        path: ${{ steps.plan.outputs.state }}/downloads

    - name: Restore the earlier results
      id: restore
      shell: bash
      env:
        STATE: ${{ steps.plan.outputs.state }}
        WANTED: ${{ steps.plan.outputs.download }}
        DOWNLOAD: ${{ steps.download.outcome }}
        MERGE: ${{ inputs.merge }}
      run: exec "$GITHUB_ACTION_PATH/restore.sh"

    - name: Free disk space
      if: steps.restore.outputs.final != 'true' && inputs.free-disk == 'true'
      shell: bash
      run: exec "$GITHUB_ACTION_PATH/free-disk.sh"

    - name: Set up Java
      if: steps.restore.outputs.final != 'true' && inputs.java-version != ''
      uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: ${{ inputs.java-version }}
        overwrite-settings: false # Keeps the runner's Maven mirror.

    # A lost cache costs only time.
    - name: Restore the trials of the reference
      id: references
      if: steps.restore.outputs.final != 'true' && inputs.against != '' && inputs.merge != 'true'
      continue-on-error: true
      uses: actions/cache/restore@v5
      with:
        path: ${{ steps.plan.outputs.references }}
        key: ${{ steps.plan.outputs.cache-prefix }}${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: ${{ steps.plan.outputs.cache-prefix }}

    - name: Run the harness
      id: run
      if: steps.restore.outputs.final != 'true'
      shell: bash
      env:
        STATE: ${{ steps.plan.outputs.state }}
        MERGE: ${{ inputs.merge }}
        RECORD_BASELINE: ${{ inputs.record-baseline }}
      run: exec "$GITHUB_ACTION_PATH/run.sh"

    - name: Write the summary
      id: publish
      if: always() && steps.plan.outcome == 'success'
      shell: bash
      env:
        STATE: ${{ steps.plan.outputs.state }}
      run: exec "$GITHUB_ACTION_PATH/publish.sh"

    # An attempt that lacks the earlier results uploads nothing. Otherwise the next attempt would start from an empty history.
    - name: Upload the report
      id: upload
      if: always() && steps.restore.outcome == 'success'
      uses: actions/upload-artifact@v6
      with:
        name: ${{ steps.plan.outputs.artifact }}
        path: ${{ steps.plan.outputs.state }}/result
        if-no-files-found: error
        retention-days: ${{ inputs.retention-days }}

    - name: Save the trials of the reference
      if: always() && steps.references.outcome == 'success'
      continue-on-error: true
      uses: actions/cache/save@v5
      with:
        path: ${{ steps.plan.outputs.references }}
        key: ${{ steps.plan.outputs.cache-prefix }}${{ github.run_id }}-${{ github.run_attempt }}

    - name: Remove the testbed
      if: always() && steps.run.outcome != 'skipped' && inputs.merge != 'true' && inputs.keep-testbed != 'true'
      shell: bash
      env:
        TESTBED: ${{ inputs.testbed }}
      run: |
        "$GITHUB_ACTION_PATH/../chaos" down ${TESTBED:+"--name=$TESTBED"} || echo "::warning::The testbed could not be removed."

    - name: Exit with the harness's code
      shell: bash
      env:
        CODE: ${{ steps.publish.outputs.exit-code }}
      run: exit "$CODE"
