#!/bin/bash
# Checks the action's inputs, and creates the directory that its steps share:
#
#   arguments    the harness's arguments, separated by NUL
#   downloads/   one directory for each downloaded artifact
#   notes        paragraphs for the summary
#   result/      the artifact: the run's directory, `job` (a checksum of the job and its arguments), and `exit-code` once the harness exits
# shellcheck disable=SC2153 # action.yml sets the INPUT_ variables.
set -euo pipefail

refuse() {
  echo "::error::$1"
  exit 2
}

require_boolean() {
  [[ $2 == true || $2 == false ]] || refuse "The input $1 must be true or false."
}

require_boolean gate "$INPUT_GATE"
require_boolean merge "$INPUT_MERGE"
require_boolean record-baseline "$INPUT_RECORD_BASELINE"
require_boolean keep-testbed "$INPUT_KEEP_TESTBED"
require_boolean free-disk "$INPUT_FREE_DISK"
[[ $INPUT_FREE_DISK == false || ${RUNNER_ENVIRONMENT:-} == github-hosted ]] ||
  refuse "The input free-disk is only for GitHub-hosted runners, because any other runner outlives the job. Omit it."
[[ $INPUT_NAME =~ ^[A-Za-z0-9_-]+$ ]] || refuse "The input name must consist of letters, digits, hyphens and underscores."
[[ -z $INPUT_BASELINE || $INPUT_GATE == true ]] || refuse "Only the gate uses the input baseline. Set gate to true."
[[ -z $INPUT_AGAINST$INPUT_BUDGET || $INPUT_GATE == true ]] || refuse "Only the gate uses the inputs against and budget. Set gate to true."
[[ -z $INPUT_AGAINST || -z $INPUT_BASELINE ]] || refuse "The inputs against and baseline exclude each other. Omit one."
[[ -z $INPUT_AGAINST_IMAGES || -n $INPUT_AGAINST ]] || refuse "The input against-images needs the input against."

name=$INPUT_NAME
if [ "$INPUT_MERGE" = true ]; then
  [[ -z $INPUT_STACK$INPUT_SELECT$INPUT_TRIALS$INPUT_SHARD$INPUT_TESTBED && $INPUT_KEEP_TESTBED == false && $INPUT_FREE_DISK == false ]] ||
    refuse "A merge runs no experiments. Omit the inputs stack, select, trials, shard, testbed, keep-testbed and free-disk."
  [ -z "$INPUT_AGAINST$INPUT_IMAGES$INPUT_BUDGET$INPUT_CHART$INPUT_VALUES$INPUT_RATE" ] ||
    refuse "A merge uses what its shards measured. Omit the inputs against, images, budget, chart, values and rate."
  name+=.merged
  arguments=(report)
else
  arguments=(run)
fi
if [ -n "$INPUT_SHARD" ]; then
  [[ $INPUT_SHARD =~ ^[0-9]+/[0-9]+$ ]] || refuse "The input shard must be I/N, such as 2/4."
  [ "$INPUT_RECORD_BASELINE" = false ] || refuse "A baseline needs all shards. Set record-baseline in the job that merges them."
  name+=.shard-${INPUT_SHARD/\//-of-}
fi

# Names such as kill-pod-abruptly[web] are not file patterns.
set -f
for selected in $INPUT_SELECT; do
  [[ $selected != -* ]] || refuse "The input select takes only names. Put options into the input arguments."
  arguments+=("$selected")
done
[ -z "$INPUT_STACK" ] || arguments+=("--stack=$INPUT_STACK")
[ -z "$INPUT_CHART" ] || arguments+=("--chart=$INPUT_CHART")
while read -r file; do
  [ -z "$file" ] || arguments+=("--values=$file")
done <<<"$INPUT_VALUES"
[ -z "$INPUT_RATE" ] || arguments+=("--rate=$INPUT_RATE")
[ -z "$INPUT_TRIALS" ] || arguments+=("--trials=$INPUT_TRIALS")
[ -z "$INPUT_SHARD" ] || arguments+=("--shard=$INPUT_SHARD")
[ -z "$INPUT_TESTBED" ] || arguments+=("--name=$INPUT_TESTBED")
[ -z "$INPUT_BUDGET" ] || arguments+=("--budget=$INPUT_BUDGET")
for image in $INPUT_IMAGES; do arguments+=("--image=$image"); done
for image in $INPUT_AGAINST_IMAGES; do arguments+=("--against-image=$image"); done
if [ -n "$INPUT_AGAINST" ]; then
  arguments+=(--gate "--against=$INPUT_AGAINST")
elif [ -n "$INPUT_BASELINE" ]; then
  arguments+=(--gate "--baseline=$INPUT_BASELINE")
elif [ "$INPUT_GATE" = true ]; then
  # The harness would look for a default baseline in the action's own checkout, and not in the workspace.
  arguments+=(--gate --no-baseline)
fi
while read -r argument; do
  case ${argument%%[= ]*} in
    --reports | --resume | --shard | --merge | --name | --gate | --baseline | --against | --budget)
      refuse "The action sets ${argument%%[= ]*} itself. Remove it from the input arguments, and see docs/guides/github-actions.md for the other inputs."
      ;;
  esac
  [ -z "$argument" ] || arguments+=("$argument")
done <<<"$INPUT_ARGUMENTS"

state=$RUNNER_TEMP/aeterna-chaos/$name
[ ! -e "$state" ] || refuse "This job has already used the name $INPUT_NAME. Set the input name to another value."
mkdir -p "$state/result" "$state/downloads"
touch "$state/notes"
printf '%s\0' "${arguments[@]}" >"$state/arguments"
printf '%s\0' "$GITHUB_JOB" "$JOB_INDEX" "${arguments[@]}" | cksum >"$state/result/job"

references=${XDG_CACHE_HOME:-$HOME/.cache}/aeterna-chaos/references
# Saving a directory that does not exist would give a warning.
[ -z "$INPUT_AGAINST" ] || mkdir -p "$references" || true

{
  echo "state=$state"
  echo "references=$references"
  echo "cache-prefix=aeterna-chaos/$name/"
  echo "artifact=$name.attempt-$GITHUB_RUN_ATTEMPT"
  if [ "$INPUT_MERGE" = true ]; then
    echo "download=$INPUT_NAME.shard-*"
  elif [ "$GITHUB_RUN_ATTEMPT" -gt 1 ]; then
    # An older artifact is not enough: the attempt after it may have been BROKEN, and have failed to upload.
    echo "download=$name.attempt-$((GITHUB_RUN_ATTEMPT - 1))"
  fi
} >>"$GITHUB_OUTPUT"
