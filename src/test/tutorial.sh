#!/bin/bash
# Runs the commands of a tutorial in a scratch directory, and checks them against the page.
#
# Each `sh` block is a step, and must exit with 0. A comment `<!-- exit N, compare REGEX -->` after it sets another exit code. Every
# match of REGEX in the `text` block that follows must also occur in the real output; numbers and spacing may differ.
# The output of step N is saved in target/tutorial/NAME/output/N.txt, where NAME.md is the page. The testbed is left running.
#
# Usage: tutorial.sh [PAGE [LAST_STEP]]. PAGE is docs/start/tutorial.md, the default, or docs/start/data-loss.md.
# CHAOS names another launcher. Exits with 3 if a run is VOID three times.
set -euo pipefail
unset CDPATH
home=$(cd "$(dirname "$0")/../.." && pwd)
page=${1:-$home/docs/start/tutorial.md}

fail() {
  echo "tutorial: $1" >&2
  exit "${2:-1}"
}

[[ $page == *.md && -f $page ]] || fail "'$page' is not a page; use a path such as docs/start/data-loss.md" 2
work=$home/target/tutorial/$(basename "$page" .md)
rm -rf "$work"
mkdir -p "$work/steps" "$work/output" "$work/scratch"
ln -s "${CHAOS:-$home/chaos}" "$work/scratch/chaos"
ln -s "$home/examples" "$work/scratch/examples"

steps=$(awk -v to="$work/steps/" '
  /^```sh$/ { file = to (++step) ".sh"; next }
  /^```text$/ { file = to step ".shown"; next }
  /^```/ { file = ""; next }
  file { print > file; next }
  /^<!-- exit [0-9]+, compare .* -->$/ {
    print $3 + 0 > (to step ".exit")
    sub(/^<!-- exit [0-9]+, compare /, ""); sub(/ -->$/, "")
    print > (to step ".regex")
  }
  END { print step + 0 }' <"$page")
last=${2:-$steps}

normalize() { sed -E 's/[0-9]+([.][0-9]+)?/N/g; s/[[:space:]]+/ /g'; }

run_step() {
  local step=$1 expected=0 code attempt
  [ ! -f "$work/steps/$step.exit" ] || expected=$(cat "$work/steps/$step.exit")
  for attempt in 1 2 3; do
    code=0
    (cd "$work/scratch" && bash -e "$work/steps/$step.sh") </dev/null 2>&1 | tee "$work/output/$step.txt" || code=$?
    [ "$code" = 3 ] || break
    echo "tutorial: step $step was VOID in attempt $attempt of 3"
  done
  [ "$code" != 3 ] || fail "step $step proved nothing" 3
  [ "$code" = "$expected" ] || fail "step $step exited with $code, and the page expects $expected"
}

compare_step() {
  local step=$1 actual keys key
  [ -f "$work/steps/$step.shown" ] || return 0
  [ -f "$work/steps/$step.regex" ] || fail "the output of step $step has no 'compare' comment"
  keys=$(grep -oE -f "$work/steps/$step.regex" "$work/steps/$step.shown" | normalize) ||
    fail "the page shows no key line for step $step; the real output is in $work/output/$step.txt"
  actual=$(normalize <"$work/output/$step.txt")
  while IFS= read -r key; do
    [[ $actual == *"$key"* ]] || fail "the page shows '$key' for step $step, and $work/output/$step.txt does not contain it"
  done <<<"$keys"
}

if ! [[ $last =~ ^[1-9][0-9]*$ ]] || [ "$last" -gt "$steps" ]; then
  fail "the page has $steps steps, and no step '$last'" 2
fi
# All steps run first, so that every output is saved even if the page is out of date.
for ((number = 1; number <= last; number++)); do run_step "$number"; done
for ((number = 1; number <= last; number++)); do compare_step "$number"; done
echo "tutorial: $last of $steps steps ran as the page shows"
