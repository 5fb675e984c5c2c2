#!/bin/bash
# Builds an image and runs an experiment, then builds a defective version under the same tag and runs it again: HELD, then BROKEN.
# Reuses a running testbed, and leaves it running. Exits with 3 if a run stays VOID. The arguments are options for the runs, such as --name.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
# shellcheck source=.ci/common
. .ci/common
files=src/test/rebuilt-image
image=aeterna-chaos-rebuilt:dev
options=("$@")
built=()
trap 'docker image rm ${built[@]+"${built[@]}"} >/dev/null 2>&1 || true' EXIT

# The web server of examples/website, pulled or built.
./chaos images nginx
base=$(docker image ls --format '{{.Repository}}:{{.Tag}}' --filter reference=nginx:1.29.4 --filter reference=aeterna-chaos/nginx | sed -n 1p)

# Usage: check SECONDS_OF_CRASH_RECOVERY VERDICT EXIT_CODE
check() {
  local id since code=0
  docker build --quiet --tag $image --build-arg "BASE=$base" --build-arg "RECOVERY=$1" $files
  since=$(date +%s)
  built+=("$(docker image inspect --format '{{.Id}}' $image)")
  proven ${options[@]+"${options[@]}"} --stack $files/stack.yaml crash || code=$?
  [ $code -ne 3 ] || exit 3
  [ $code -eq "$3" ] || { echo "FAILED: expected $2, but the exit code is $code" >&2; exit 1; }
  # The digest of the configuration, which is not Docker's id in the containerd store.
  id=sha256:$(docker save $image | tar -xOf - manifest.json | sed -E 's/.*"Config":"[^"]*([0-9a-f]{64}).*/\1/')
  python3 - $image "$id" "$2" "$since" <<'PYTHON'
import datetime, json, sys
image, built, verdict, since = sys.argv[1:]
entries = [json.loads(line) for line in open("reports/latest/history.jsonl")]
result = json.load(open("reports/latest/summary.json"))["scenarios"][-1]
found = result["verdict"], result["conditions"]["images"].get(image)
if found != (verdict, built):
    sys.exit(f"FAILED: expected {verdict} with {built}, but the report has {found}")
for entry in entries:
    if entry.get("type") == "Began":
        origin = datetime.datetime.fromisoformat(entry["wallTime"][:19] + "+00:00").timestamp() - entry["at"] / 1e9
    elif entry.get("type") == "Injecting":
        print(f"{verdict}: {origin + entry['at'] / 1e9 - int(since):.0f} s from the build to the start of the fault")
        break
PYTHON
}

check 0 HELD 0
check 30 BROKEN 1
echo "The target for the second build is 30 s."
