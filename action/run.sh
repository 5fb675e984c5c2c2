#!/bin/bash
# Runs the harness in the workspace, and stores its exit code. A cancelled attempt stores none.
set -euo pipefail
shopt -s nullglob
chaos=$GITHUB_ACTION_PATH/../chaos
result=$STATE/result

mapfile -d '' arguments <"$STATE/arguments"
histories=("$result"/*/history.jsonl)
if [ "$MERGE" = true ]; then
  arguments+=("--merge=$STATE/downloads")
elif [ ${#histories[@]} -gt 0 ]; then
  arguments+=(--resume=latest)
fi

# The AppArmor profile of the runner's own MySQL also attaches to mysqld in a pod, and keeps it from reading its configuration.
# A self-hosted runner outlives the job, so it is not changed. The command fails if the profile is not loaded.
profile=/etc/apparmor.d/usr.sbin.mysqld
if [[ ${RUNNER_ENVIRONMENT:-} == github-hosted && $MERGE != true && -f $profile ]]; then
  sudo -n apparmor_parser -R "$profile" || true
fi

# The runner signals only this process when the job is cancelled. The harness needs the signal to remove its fault and save its history.
trap 'kill "$!"; wait; exit 130' INT TERM
"$chaos" "${arguments[@]}" "--reports=$result" &
code=0
wait "$!" || code=$?
trap - INT TERM

# A merge with other gate settings than its shards must not pass what they did not.
if [ "$MERGE" = true ]; then
  for shard in "$STATE"/downloads/*; do
    ! grep -qsx 0 "$shard/exit-code" || continue
    printf '%s did not pass.\n\n' "${shard##*/}" | tee -a "$STATE/notes"
    if grep -qsx 1 "$shard/exit-code"; then
      code=1
    elif [ "$code" = 0 ]; then
      code=3
    fi
  done
fi

histories=("$result"/*/history.jsonl)
# The JVM also exits with 1 when it cannot start, and that is not a verdict.
[[ $code != 1 || $MERGE == true || ${#histories[@]} -gt 0 ]] || code=2

if [ "$RECORD_BASELINE" = true ]; then
  if [ ! -d "$result/latest" ] || ! "$chaos" baseline "--baseline=$result/latest/baseline.json" "--reports=$result"; then
    printf '%s\n\n' "No baseline was recorded." >>"$STATE/notes"
    [ "$code" != 0 ] || code=2
  fi
fi
echo "$code" >"$result/exit-code"
