#!/bin/bash
# Runs two custom stacks on the testbed: one deployed by a Helm chart, one by a Kustomize overlay. They identify their leaders by a Lease,
# by an annotation and by the pod that answers a client. The faults must hit each of these leaders.
# Set CHAOS_TESTBED to use another testbed. Needs helm, and kustomize or kubectl. Exits with 3 if a verdict was VOID and nothing failed.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
export CHAOS_TESTBED=${CHAOS_TESTBED:-aeterna-chaos}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
void=0

fail() {
  echo "custom-stacks: $1" >&2
  exit 1
}

# Runs the selected experiments of a stack. An unexpected BROKEN verdict or an error fails this script.
run() {
  local code=0 file=$1
  shift
  ./chaos run --name "$CHAOS_TESTBED" --reports "$scratch/reports" --stack "$file" "$@" </dev/null || code=$?
  case $code in
    0) ;;
    3) void=3 ;;
    *) fail "'$*' on $file exited with $code" ;;
  esac
}

# Prints the pods that an experiment hit, from the latest report.
hit() {
  awk -v name="\"$1\"," '$1 == "\"name\"" { here = $3 == name } here && $1 == "\"pods\"" { print }' \
    "$scratch/reports/latest/summary.json"
}

# An experiment must have hit these pods and no others.
must_hit() {
  hit "$1" | grep -qE "\\[ $2 \\]" || fail "$1 should have hit $2, but the report lists: $(hit "$1")"
}

tidy() { ./chaos kubectl delete namespace holder charted overlaid refused --ignore-not-found; }

command -v helm >/dev/null || fail "helm is not on the PATH"
tidy

run src/test/custom-stacks/charted.yaml 'kill-leader[keeper]' 'roll-out[charted-web]'
must_hit 'charted.kill-leader[keeper]' '"charted/charted-keeper-1"'
must_hit 'charted.roll-out[charted-web]' '"charted/charted-web-[a-z0-9-]+", "charted/charted-web-[a-z0-9-]+"'

run src/test/custom-stacks/overlaid.yaml 'kill-leader[marked]' 'kill-leader[answering]'
must_hit 'overlaid.kill-leader[marked]' '"overlaid/database-0"'
must_hit 'overlaid.kill-leader[answering]' '"overlaid/database-0"'

# A manifest that the API server rejects must be reported immediately, not after a timeout.
cat >"$scratch/refused.yaml" <<'END'
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  type: NodePort
  selector: {app: web}
  ports:
    - {port: 80, nodePort: 30899}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: notes
  namespace: nowhere
END
cat >"$scratch/stack.yaml" <<'END'
stack: refused
deploy: {manifests: refused.yaml}
clients:
  web: {http: "web:80/"}
promises: {recoveryTime: 30s, redundancyTime: 3m}
END
./chaos kubectl create namespace holder
./chaos kubectl create service nodeport web --tcp=80 --node-port=30899 --namespace holder
code=0
./chaos run --name "$CHAOS_TESTBED" --reports "$scratch/reports" --stack "$scratch/stack.yaml" >"$scratch/out" 2>&1 </dev/null || code=$?
tidy
[ "$code" = 2 ] || fail "the run of a rejected stack exited with $code: $(cat "$scratch/out")"
for text in "the nodePort 30899 of the Service 'web' is taken by the Service 'holder/web'" 'namespaces "nowhere" not found'; do
  grep -qF -- "$text" "$scratch/out" || fail "the error does not contain \"$text\": $(cat "$scratch/out")"
done

echo "custom-stacks: each leader was hit, and rejected manifests are reported immediately$([ "$void" = 0 ] || echo "; a verdict was VOID")"
exit "$void"
