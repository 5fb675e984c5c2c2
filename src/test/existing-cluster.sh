#!/bin/bash
# Runs in a cluster that is not the harness's own. The testbed plays it, with examples/website on it: for the run it is a context whose user
# has the rights that `./chaos rbac` prints, and no others.
#   --kills N   kills that many runs besides, and looks what is left without the harness: about a minute each
#   --seed S    chooses the moments
# CHAOS_TESTBED names the testbed, so that several can be tried at the same time.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
testbed=${CHAOS_TESTBED:-aeterna-chaos}
context=$testbed-staging
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
owner() { ./chaos kubectl "$@"; }

fail() {
  echo "foreign: $1" >&2
  exit 1
}

kills=0
seed=1
while [ $# -gt 0 ]; do
  case "$1 ${2:-}" in
    "--kills "[0-9]*) kills=$2 ;;
    "--seed "[0-9]*) seed=$2 ;;
    *) fail "usage: src/test/existing-cluster.sh [--kills N] [--seed S]" ;;
  esac
  shift 2
done

# Runs a command that must end with one of the exit codes and say something.
says() {
  local code=0 wanted=$1 text=$2
  shift 2
  "$@" >"$scratch/out" 2>&1 </dev/null || code=$?
  cat "$scratch/out"
  [[ " $wanted " == *" $code "* ]] || fail "'$*' ended with $code, and not with $wanted"
  grep -qF -- "$text" "$scratch/out" || fail "'$*' does not say '$text'"
}

# Whatever an earlier attempt has left.
owner delete namespace ci aeterna-chaos --ignore-not-found
owner label namespace website aeterna.chaos/allowed-
owner create namespace ci
owner create serviceaccount chaos --namespace ci

token=$(owner create token chaos --namespace ci --duration 24h)
admin=${XDG_CACHE_HOME:-$HOME/.cache}/aeterna-chaos/$testbed.kubeconfig
cat >"$scratch/config" <<EOF
apiVersion: v1
kind: Config
clusters: [{name: $context, cluster: {$(grep -oE '(server|certificate-authority-data): .*' "$admin" | paste -sd ,)}}]
users: [{name: ci, user: {token: "$token"}}]
contexts: [{name: $context, context: {cluster: $context, user: ci}}]
EOF
cat >"$scratch/stack.yaml" <<EOF
stack: website
clients:
  visitor: {http: "web:80/"}
promises: {served again within: 20s, redundant again within: 2m}
EOF
there() {
  local command=$1
  shift
  env KUBECONFIG="$scratch/config" ./chaos "$command" --context "$context" "$@"
}
pods() { owner get pods --namespace website --output 'jsonpath={.items[*].metadata.uid}'; }
left() { owner get jobs,pods,secrets --namespace aeterna-chaos --output name; }

# Pods take their time to end: a minute, or as many seconds as are named.
nothing_left() {
  local until=$((SECONDS + ${2:-60})) things
  while things=$(left) && [ -n "$things" ]; do
    [ "$SECONDS" -lt "$until" ] || fail "$1 left $things"
    sleep 1
  done
}

# Every workload has all its pods.
whole() {
  local workload
  for workload in $(owner get deployments,statefulsets --namespace website --output name); do
    owner rollout status "$workload" --namespace website --timeout 60s || fail "$1 left $workload without some of its pods"
  done
}

# Begins a run that takes pods away, as $run, of the stack that a file describes.
begin() {
  KUBECONFIG="$scratch/config" ./chaos run --context "$context" --stack "$1" --yes --probe-image "$image" \
    >"$scratch/killed" 2>&1 </dev/null &
  run=$!
}

# The clients' image, where the cluster's nodes have theirs from.
./chaos images probe
image=$(docker image ls --format '{{.Repository}}:{{.Tag}}' aeterna-chaos/probe | head -1)
registry=$(docker port "$testbed-registry" 5000 | head -1)
docker tag "$image" "$registry/$image"
docker push --quiet "$registry/$image"

says 2 'Its owner grants it' there doctor --stack "$scratch/stack.yaml"
there rbac --stack "$scratch/stack.yaml" >"$scratch/grant.yaml"
owner apply --filename - <"$scratch/grant.yaml"
says 2 'has no label aeterna.chaos/allowed=true' there run --stack "$scratch/stack.yaml" --yes --probe-image "$image"
owner label namespace website aeterna.chaos/allowed=true
says 0 'the cluster would accept it' there doctor --stack "$scratch/stack.yaml"

before=$(pods)
says 0 'Nothing was touched' there run --stack "$scratch/stack.yaml"
[ "$before" = "$(pods)" ] || fail "a run without --yes took pods away"

# What a busy machine leaves VOID breaks nothing.
says '0 3' 'kill-pod-gracefully' there run --stack "$scratch/stack.yaml" --yes --probe-image "$image" kill-pod-gracefully
nothing_left "a run that has ended"

# Killed while its clients work.
begin "$scratch/stack.yaml"
for _ in $(seq 120); do
  ! grep -q '^scenario 1' "$scratch/killed" || break
  sleep 1
done
kill -9 "$run"
wait "$run" 2>/dev/null || true
[ -n "$(left)" ] || fail "the clients of a killed run were gone before they were healed: $(cat "$scratch/killed")"
says 0 'nothing that a run made is left' there heal
nothing_left "./chaos heal"

# Killed at any moment, and never healed: the clients end by themselves, and Kubernetes removes them.
{ cat "$scratch/stack.yaml" && echo "clients end after: 30s"; } >"$scratch/short.yaml"
RANDOM=$seed
for number in $(seq "$kills"); do
  moment=$((RANDOM % 60 + 1)).$((RANDOM % 10))
  begin "$scratch/short.yaml"
  sleep "$moment"
  kill -9 "$run" 2>/dev/null || echo "foreign: the run was over before it was killed"
  wait "$run" 2>/dev/null || true
  killed="the run that was killed after $moment s (kill $number of $kills, seed $seed)"
  nothing_left "$killed" 60
  whole "$killed"
  echo "foreign: nothing is left of $killed"
done

owner delete --filename - <"$scratch/grant.yaml"
owner delete namespace ci
owner label namespace website aeterna.chaos/allowed-
echo "foreign: runs as its owner allows"
