#!/bin/bash
# Upgrades a chart whose verdicts depend on Helm's own behaviour, and then kills the harness during an upgrade. Uses the helm on the PATH.
# Reuses a running testbed, and leaves it running. Exits with 3 if an experiment stays VOID.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
stack=src/test/helm/stack.yaml
work=$(mktemp -d)
run=
trap '[ -z "$run" ] || { kill "$run"; wait "$run"; } 2>/dev/null || true; rm -rf "$work"' EXIT

fail() {
  [ ! -f "$work/log" ] || tail -n 30 "$work/log" >&2
  echo "FAILED: $*" >&2
  exit 1
}

# Usage: await SECONDS COMMAND...
await() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    [ $SECONDS -lt $deadline ] || fail "still not true after $1 s: ${*:2}"
    sleep 1
  done
}

get() { ./chaos kubectl get -n helm-test "$@" </dev/null 2>/dev/null; }
upgrading() { [ -n "$(get jobs -o name --field-selector metadata.name=migrate,status.successful=0)" ] && get secrets -l status=pending-upgrade -o name | grep -q .; }
rolled_back() { [ "$(get secrets -l owner=helm --sort-by .metadata.creationTimestamp -o 'jsonpath={.items[-1:].metadata.labels.status}')" = deployed ]; }

./chaos run --stack $stack sound dropped-claim rotated-password failed-migration
get notes.helm.test installed >/dev/null || fail "lookup found no namespace, or crds/ was not installed"
get persistentvolumeclaim spare >/dev/null || fail "the rollback did not restore the dropped claim"

./chaos run --stack $stack --reports "$work/reports" slow-migration >"$work/log" 2>&1 &
run=$!
await 180 upgrading
kill -KILL "$run"
wait "$run" 2>/dev/null || true
run=
await 90 rolled_back
# The killed upgrade would have gone on after its hook.
sleep 25
[ "$(get deployment web -o 'jsonpath={.spec.template.metadata.labels.version}')" = one ] || fail "the upgrade went on after SIGKILL"
echo "helm: $(helm version --short) installs, upgrades and rolls back, also after SIGKILL"
