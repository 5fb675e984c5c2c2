#!/usr/bin/env bash
# Pods reach only the outside destinations that their stack file allows, also after their node boots. Nodes still pull images.
# The outside is a network namespace that this script creates, so it needs root.
#
# Usage: egress.sh [OPTION OF RUN...]. CHAOS_TESTBED names the testbed.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
export CHAOS_TESTBED=${CHAOS_TESTBED:-aeterna-chaos}
options=("$@")
host=198.18.78.1 outside=198.18.78.2 space=chaos-egress
scratch=$(mktemp -d)
servers=()

clean_up() {
  kill ${servers[@]+"${servers[@]}"} || true
  ip netns delete $space || true
  rm -rf "$scratch"
}
trap clean_up EXIT

fail() { echo "FAILED: $1" >&2 && cat "$scratch/arrived" >&2 && exit 1; }

# Usage: run STACK_FILE [OPTION...]. Its output is kept in one line, because the console wraps.
run() {
  code=0
  ./chaos run --stack "$@" --name "$CHAOS_TESTBED" --reports "$scratch/reports" ${options[@]+"${options[@]}"} 2>&1 | tee "$scratch/log" || code=$?
  output=$(tr -s ' \n' ' ' <"$scratch/log")
}

names() { [[ $output =~ $1 ]] || fail "the output does not match '$1'"; }

ip netns add $space
ip link add $space type veth peer name eth0 netns $space
ip address add $host/30 dev $space
ip link set $space up
ip -n $space address add $outside/30 dev eth0
ip -n $space link set eth0 up
ip netns exec $space python3 src/test/egress/outside.py $outside 53 8000 8001 8002 8003 5000 >>"$scratch/arrived" &
servers+=($!)
python3 src/test/egress/outside.py $host 8000 >>"$scratch/arrived" &
servers+=($!)

run src/test/egress/stack.yaml
# A VOID for lack of CPU says nothing about the filter. The count of agents below shows that the node has booted.
[[ $code == [03] ]] || fail "the run exited with code $code"
names "pod egress/migrate-[a-z0-9]+ to production.test:8000 \($outside\).* egress: \[production.test:8000\]"
names "pod egress/migrate-[a-z0-9]+ to $host:8000"
names "pod egress/agent-[a-z0-9]+ to [^ ]+:8003"
grep -q '^8001 migrate' "$scratch/arrived" || fail "the allowed name was not reached"
[ -n "$(grep '^8002 agent' "$scratch/arrived" | sort | uniq -d)" ] || fail "no agent reached the allowed address again after its node's boot"

./chaos kubectl run pull --namespace egress --image $outside:5000/absent
for _ in $(seq 60); do grep -q '^5000' "$scratch/arrived" || sleep 1; done
grep -q '^5000' "$scratch/arrived" || fail "no node tried to pull from the outside registry"
./chaos kubectl delete namespace egress

# Without the key, the Job fails, and the earlier allowances are gone.
cp src/test/egress/app.yaml "$scratch"
sed "s/^egress:.*/egress: [\"$outside:53\"]/" src/test/egress/stack.yaml >"$scratch/stack.yaml"
allowed=$(grep -c '^800' "$scratch/arrived")
run "$scratch/stack.yaml" --steady-within 90s
[ "$code" = 2 ] || fail "the deployment did not fail"
names "egress: \[sandbox.test:8001\]"
[ "$(grep -c '^800' "$scratch/arrived")" = "$allowed" ] || fail "an allowance of the earlier run remained"

! grep -qE '^800[03]' "$scratch/arrived" || fail "a connection left the testbed"
echo "egress: only the allowed connections left the testbed"
