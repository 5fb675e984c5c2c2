#!/bin/bash
# Takes over the downloaded results. Fails if they are missing, because a fresh run could replace a BROKEN result with a luckier one.
set -euo pipefail
shopt -s nullglob

unproven() {
  echo "::error::$1"
  printf '%s\n\n' "$1" >>"$STATE/notes"
  exit 3
}

# download-artifact omits the artifact's directory if only one matches.
restore_directory() {
  [ -f "$STATE/downloads/job" ] || return 0
  mv "$STATE/downloads" "$STATE/single"
  mkdir "$STATE/downloads"
  mv "$STATE/single" "$STATE/downloads/$1"
}

# Each attempt of a shard includes the earlier ones.
keep_newest_shards() {
  restore_directory shard
  local shards=("$STATE"/downloads/*) shard other
  [[ $DOWNLOAD == success && ${#shards[@]} -gt 0 ]] ||
    unproven "The shards could not be downloaded. Check that their jobs uploaded artifacts with the same input name."
  for shard in "$STATE"/downloads/*.attempt-*; do
    for other in "${shard%-*}"-*; do
      [ "${other##*-}" -ge "${shard##*-}" ] || rm -r "$other"
    done
  done
}

restore_previous_attempt() {
  local previous=$STATE/downloads/$WANTED
  restore_directory "$WANTED"
  [[ $DOWNLOAD == success && -f $previous/job ]] ||
    unproven "The artifact $WANTED is not available, so a BROKEN result of the previous attempt cannot be ruled out. \
There is none after 'Re-run all jobs', if an earlier step or a needed job failed, or if that attempt reran only another job. \
Start a new workflow run. On a pull request, push a commit."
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
