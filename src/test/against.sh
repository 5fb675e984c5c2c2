#!/bin/bash
# Gates two builds against a reference: an equal one passes, and one that keeps its promises but recovers 10 s later fails.
# Reuses a running testbed, and leaves it running. Exits with 3 if a gate stays unproven. The arguments are options for the runs, such as --name.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
files=src/test/rebuilt-image
image=aeterna-chaos-rebuilt
options=("$@")
trap 'docker image rm $image:reference $image:release >/dev/null 2>&1 || true' EXIT

# The web server of examples/website, pulled or built.
./chaos images nginx
base=$(docker image ls --format '{{.Repository}}:{{.Tag}}' --filter reference=nginx:1.29.4 --filter reference=aeterna-chaos/nginx | sed -n 1p)

# Usage: build TAG SECONDS_OF_CRASH_RECOVERY
build() { docker build --quiet --tag "$image:$1" --label "tag=$1" --build-arg "BASE=$base" --build-arg "RECOVERY=$2" $files; }

# Usage: gate SECONDS_OF_CRASH_RECOVERY EXIT_CODE
gate() {
  local code=0
  build release "$1"
  ./chaos run ${options[@]+"${options[@]}"} --stack $files/stack.yaml crash --against $files/stack.yaml \
    --image $image:dev=$image:release --against-image $image:dev=$image:reference || code=$?
  [ $code -ne 3 ] || exit 3
  [ $code -eq "$2" ] || { echo "FAILED: expected exit code $2, but it is $code" >&2; exit 1; }
  # Only the comparison may decide, and not a broken promise.
  python3 -c 'import json, sys; sys.exit({one["verdict"] for one in json.load(sys.stdin)["scenarios"]} != {"HELD"})' <reports/latest/summary.json ||
    { echo "FAILED: expected every promise to be kept" >&2; exit 1; }
}

build reference 0
gate 0 0
gate 10 1
