#!/bin/bash
# Writes the job summary and the action's outputs, also after a failure or a cancellation.
set -euo pipefail
shopt -s nullglob

# The upload follows links, and would store the run twice.
rm -f "$STATE/result/latest"
report=
for history in "$STATE"/result/*/history.jsonl; do report=${history%/*}; done

code=3
[ ! -s "$STATE/result/exit-code" ] || code=$(<"$STATE/result/exit-code")
case $code in
  1) meaning="an unexpected verdict or a regression" ;;
  3) meaning="not enough evidence" ;;
  *) meaning="the harness stopped with an error; see the job's log" ;;
esac

{
  [ "$code" = 0 ] || printf '**%s failed with exit code %s: %s.**\n\n' "${STATE##*/}" "$code" "$meaning"
  cat "$STATE/notes"
  if [[ -n $report && -f $report/summary.md ]]; then cat "$report/summary.md"; else echo "This job has no results to show."; fi
} >"$STATE/summary.md"
cat "$STATE/summary.md" >>"$GITHUB_STEP_SUMMARY"
printf '%s\n' "exit-code=$code" "summary=$STATE/summary.md" "report=$report" >>"$GITHUB_OUTPUT"
