#!/bin/bash
# Runs the stacks of src/test/mistakes with --try-fix, and compares each cause and fix with expected.txt there.
# Usage: mistakes.sh [NAME...]; all by default. Exits with 1 if a result differs, and otherwise with 3 if one is VOID.
# Set CHAOS_TESTBED to use another testbed. The reports are in target/mistakes.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
files=src/test/mistakes
reports=target/mistakes
export CHAOS_TESTBED=${CHAOS_TESTBED:-aeterna-chaos}

if [ $# -eq 0 ]; then
  for stack in "$files"/*/stack.yaml; do
    set -- "$@" "$(basename "$(dirname "$stack")")"
  done
fi
for name in "$@"; do
  [ -f "$files/$name/stack.yaml" ] || { echo "mistakes: unknown stack '$name'" >&2; exit 2; }
done

mkdir -p $reports/image
CGO_ENABLED=0 GOOS=linux go build -trimpath -ldflags '-s -w' -o $reports/image/app $files/app/*.go
cp $files/app/Dockerfile $reports/image
docker build --quiet --tag aeterna-chaos-app:dev $reports/image

for name in "$@"; do
  code=0
  ./chaos run --name "$CHAOS_TESTBED" --reports "$reports/$name" --stack "$files/$name/stack.yaml" --try-fix </dev/null || code=$?
  [ $code -le 1 ] || [ $code -eq 3 ] || exit $code
  ./chaos kubectl delete namespace "$name" --wait=false
done

python3 - $files/expected.txt $reports "$@" <<'END'
import json
import re
import sys

table, reports, *names = sys.argv[1:]
with open(table, encoding="utf-8") as rows:
    expected = {row.split()[0]: row.split()[1:] for row in rows if not row.startswith("#")}


def is_at(place, lines):
    if lines == "-":
        return place is None
    found = re.search(r"\bapp\.yaml:(\d+)$", place or "")
    spans = [span.split("-") for span in lines.split(",")]
    return found is not None and any(int(span[0]) <= int(found[1]) <= int(span[-1]) for span in spans)


def compare(result, workload, _setting, lines, fixable, rule):
    """Returns how the result differs from its row, or None."""
    if result["verdict"] != "BROKEN":
        return result["verdict"]
    cause, trial = result["cause"], result["fix_trial"]
    if cause is None:
        shown = any(line.startswith(workload) for line in result["log_lines"] + result["limits_reached"])
        return None if rule == "-" and shown else "the cause is unknown"
    if cause["id"] != rule or not re.search(rf"\b{workload}\b", cause["text"]) or not is_at(cause["place"], lines):
        return f"another cause: {cause}"
    if fixable == "no":
        return f"no setting fixes it, but the fix is {result['fix']['text']}" if trial["patches"] else None
    if trial["verdict"] == "VOID":
        return "VOID"
    return None if trial["verdict"] == "HELD" else f"not HELD with the fix: {trial['because']}"


differences = set()
for name in names:
    with open(f"{reports}/{name}/latest/summary.json", encoding="utf-8") as summary:
        (result,) = json.load(summary)["scenarios"]
    difference = compare(result, *expected[name])
    print(f"mistakes: {name}: {difference or 'as expected'}")
    differences.add(difference)
sys.exit(1 if differences - {None, "VOID"} else 3 if "VOID" in differences else 0)
END
