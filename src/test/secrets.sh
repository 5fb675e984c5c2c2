#!/bin/bash
# Runs a stack that prints its generated password, and checks that neither the report nor the console has it.
# Set CHAOS_TESTBED to use another testbed. Needs helm. Exits with 3 if the verdict was VOID.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
export CHAOS_TESTBED=${CHAOS_TESTBED:-aeterna-chaos}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"; ./chaos kubectl delete namespace leaky --ignore-not-found' EXIT

fail() {
  echo "secrets: $1" >&2
  exit 1
}

./chaos run --name "$CHAOS_TESTBED" --reports "$scratch/reports" --stack src/test/custom-stacks/leaky/stack.yaml restart 2>&1 </dev/null |
  tee "$scratch/console"
password=$(./chaos kubectl get secret login --namespace leaky --output 'go-template={{.data.password | base64decode}}')
[ "${#password}" = 24 ] || fail "the Secret has no generated password"
if grep -rlF -- "${password:0:12}" "$scratch"; then
  fail "these files contain the password"
fi
for text in "error in the log" "in the probe" "in the body"; do
  grep -rqF "$text with [redacted]" "$scratch/reports" || fail "the report lacks '$text with [redacted]'"
done
echo "secrets: the password is masked in logs, probe output and error bodies"
