#!/bin/bash
# Runs each example on the testbed twice: as it is, which must be HELD, and with a planted defect, which must break one named promise.
# Usage: examples.sh [outage | container-client | experiments | changes | tls-grpc | http-api | operator | consistency | transactions | redis | KNOWN-FAILURE]...; all by default.
# KNOWN-FAILURE is a directory of examples/known-failures. Exits with 3 if a run is VOID twice.
# Set CHAOS_TESTBED to use another testbed, and CHAOS_TOPOLOGY for its topology. The reports are in target/examples/TESTBED.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
testbed=${CHAOS_TESTBED:-aeterna-chaos}
reports=target/examples/$testbed

# Runs experiments of a stack. Each must break the given promises, separated by commas, or be HELD for "none".
breaks() {
  local promise=$1 code
  shift
  for _ in 1 2; do
    code=0
    ./chaos run --name "$testbed" --topology "${CHAOS_TOPOLOGY:-}" --reports "$reports" --stack "$@" </dev/null || code=$?
    [ "$code" = 3 ] || break
  done
  [ "$code" -le 1 ] || exit "$code"
  python3 - "$promise" "$reports/latest/summary.json" <<'END'
import json
import sys

promise = sys.argv[1]
with open(sys.argv[2], encoding="utf-8") as summary:
    experiments = json.load(summary)["scenarios"]
if not experiments:
    sys.exit("examples: no experiment ran")
for each in experiments:
    broken = [found["id"] for found in each["promises"] if found["verdict"] == "BROKEN"]
    if not (each["verdict"] == "HELD" if promise == "none" else set(promise.split(",")) <= set(broken)):
        sys.exit(f"examples: {each['name']} is {each['verdict']} and broke {broken}; expected to break: {promise}")
END
}

[ $# -gt 0 ] || set -- outage container-client experiments changes tls-grpc http-api operator consistency transactions redis hung-pool volumes \
  galera-crash mongodb-rollback \
  kafka-acks-one nats-power-cut etcd-disk-stall redis-empty-master patroni-async-failover patroni-no-store rabbitmq-transient-messages
for example in "$@"; do
  case $example in
    outage)
      breaks recoveryTime examples/outage/stack.yaml --try-fix
      python3 -c 'import json, sys; sys.exit(json.load(sys.stdin)["scenarios"][0]["fix_trial"]["verdict"] != "HELD")' \
        <"$reports/latest/summary.json"
      ;;
    container-client)
      breaks none examples/container-client/stack.yaml kill-pod-abruptly
      breaks noDataLoss src/test/custom-stacks/lossy-keystore/stack.yaml 'kill-pod-abruptly[store]'
      ;;
    experiments)
      breaks none examples/experiments/stack.yaml leader-cut-off catalog-unreachable
      breaks recoveryTime examples/experiments/no-fallback.yaml
      ;;
    changes)
      breaks none examples/changes/stack.yaml node-upgrade release new-image command joint-restart kubelet-stops
      breaks recoveryTime examples/changes/stack.yaml bad-release
      breaks recoveryTime examples/changes/no-budget.yaml
      breaks errorRate examples/changes/no-prestop.yaml
      breaks none examples/changes/chart.yaml
      ;;
    tls-grpc)
      breaks none examples/tls-grpc/stack.yaml 'kill-pod-abruptly[site]' 'kill-pod-abruptly[quote]'
      breaks recoveryTime examples/tls-grpc/stack-one-replica.yaml 'kill-pod-abruptly[site]' 'kill-pod-abruptly[quote]'
      ;;
    http-api)
      breaks none examples/http-api/stack.yaml
      breaks noDataLoss,disconnects.socket,disconnects.events examples/http-api/defective.yaml
      ;;
    operator)
      ./chaos images cloudnative-pg
      breaks none examples/operator/stack.yaml kill-leader
      breaks recoveryTime src/test/custom-stacks/slow-failover/stack.yaml kill-leader
      ;;
    redis)
      breaks none src/test/custom-stacks/redis/cluster.yaml
      breaks none src/test/custom-stacks/redis/sentinel.yaml failover
      breaks recoveryTime src/test/custom-stacks/redis/sentinel.yaml primary-cut-off
      ;;
    consistency)
      breaks none examples/consistency/redis.yaml replica-cut-off
      breaks staleReads.cache examples/consistency/redis-stale.yaml replica-cut-off
      breaks none examples/consistency/container.yaml replica-killed
      breaks linearizable.cache examples/consistency/container.yaml primary-loses-volume
      breaks none examples/consistency/postgres.yaml primary-killed
      breaks staleReads.db examples/consistency/postgres.yaml standby-cut-off
      breaks linearizable.asynchronous examples/consistency/postgres.yaml asynchronous-commits
      ;;
    transactions)
      breaks none examples/transactions/postgres.yaml serializable snapshot-isolation
      breaks isolation.db,transfers.db examples/transactions/postgres.yaml weaker-levels
      breaks none examples/transactions/mariadb.yaml serializable
      breaks isolation.db,transfers.db examples/transactions/mariadb.yaml repeatable-read
      breaks none examples/transactions/container.yaml serializable
      breaks transfers.db examples/transactions/container.yaml lost-updates
      ;;
    hung-pool)
      breaks recoveryAfterHealing src/test/hung-pool/stack.yaml
      grep -q '"half-open-connections"' "$reports/latest/summary.json"
      breaks none src/test/hung-pool/fixed.yaml
      ;;
    volumes)
      ./chaos run --name "$testbed" --topology "${CHAOS_TOPOLOGY:-}" --reports "$reports" --stack src/test/volumes/stack.yaml </dev/null || [ $? -eq 3 ]
      grep -q '"immovable-volume"' "$reports/latest/summary.json"
      ;;
    galera-crash | mongodb-rollback | kafka-acks-one | nats-power-cut | etcd-disk-stall)
      breaks noDataLoss "examples/known-failures/$example/stack.yaml" --image-source offline
      breaks none "examples/known-failures/$example/fixed.yaml" --image-source offline
      ;;
    rabbitmq-transient-messages | redis-empty-master | patroni-async-failover)
      breaks noDataLoss "examples/known-failures/$example/stack.yaml"
      breaks none "examples/known-failures/$example/fixed.yaml"
      # The Sentinels can stay in a busy loop, which would starve the next example.
      [ "$example" != redis-empty-master ] || ./chaos kubectl delete namespace redis
      ;;
    patroni-no-store)
      breaks recoveryTime "examples/known-failures/$example/stack.yaml"
      breaks none "examples/known-failures/$example/fixed.yaml"
      ;;
    *)
      echo "examples: unknown example '$example'" >&2
      exit 2
      ;;
  esac
  echo "examples: $example is HELD when sound, and BROKEN with its defect"
done
