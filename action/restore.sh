#!/bin/bash
# Takes over the downloaded results. Fails if they are missing, because a fresh run could replace a BROKEN result with a luckier one.
set -euo pipefail
shopt -s nullglob

unproven() {
  echo "::error::$1"
  printf '%s\n\n' "$1" >>"$STATE/notes"
  exit 3
}

# Each attempt of a shard includes the earlier ones.
keep_newest_shards() {
  local shards=("$STATE"/downloads/*.attempt-*) shard other
  [[ $DOWNLOAD == success && ${#shards[@]} -gt 0 ]] ||
    unproven "The shards could not be downloaded. Check that their jobs uploaded artifacts with the same input name."
  for shard in "${shards[@]}"; do
    for other in "${shard%-*}"-*; do
      [ "${other##*-}" -ge "${shard##*-}" ] || rm -r "$other"
    done
  done
}

restore_previous_attempt() {
  local previous=$STATE/downloads/$WANTED
  [[ $DOWNLOAD == success && -f $previous/job ]] ||
    unproven "The previous attempt may have been BROKEN, and its artifact $WANTED is not available. Start a new workflow run. \
Only 'Re-run failed jobs' can continue an attempt, because 'Re-run all jobs' discards the artifacts."
  cmp -s "$previous/job" "$STATE/result/job" ||
    unproven "The artifact $WANTED is from another job or other inputs. Give each job its own input name, and start a new workflow run."
  cp -R "$previous/." "$STATE/result"
  # More trials could dilute a regression, so a decided run is not resumed.
  if grep -qsx '[01]' "$STATE/result/exit-code"; then
    printf '%s\n\n' "An earlier attempt decided this result, so nothing ran again." | tee -a "$STATE/notes"
    echo final=true >>"$GITHUB_OUTPUT"
  else
    rm -f "$STATE/result/exit-code"
  fi
}

if [ "$MERGE" = true ]; then
  keep_newest_shards
elif [ -n "$WANTED" ]; then
  restore_previous_attempt
fi
