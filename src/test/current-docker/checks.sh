#!/bin/bash
# The checks of src/test/current-docker.sh, which runs this script in its container. Exits with 3 if a run stays VOID.
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=/dev/null
. .ci/common

fail() { echo "FAILED: $*" >&2 && exit 1; }
image() { docker image ls --format '{{.Repository}}:{{.Tag}}' "aeterna-chaos/$1"; }

# A VOID run on a busy host does not keep the later checks from running.
result=0
void() {
  [ "$1" = 3 ] || exit "$1"
  result=3
}

# Prints a tool's version, and checks it. Usage: version PATTERN COMMAND...
version() {
  local found
  found=$("${@:2}")
  echo "${found%%$'\n'*}"
  [[ $found =~ $1 ]] || fail "'${*:2}' does not match $1"
}

# Both in MiB. Docker's directories belong to root, so a container measures them.
used_disk() {
  docker run --rm -v /var/lib/docker:/docker:ro -v /var/lib/containerd:/containerd:ro -v "$HOME:/home:ro" "$(image busybox)" \
    sh -c 'du -smxc /docker /containerd /home 2>/dev/null | tail -n 1 | cut -f 1'
}
free_memory() { awk '$1 == "MemAvailable:" { print int($2 / 1024) }' /proc/meminfo; }

stage "current Docker: the machine"
id
[ "$(id -u)" != 0 ] || fail "the user is root"
version 'Apache Maven 3\.10\..*Java version: 25' mvn -B -version
version '^javac 25' javac -version
version '^v4\.' helm version --short
version '^Docker (2[89]|[3-9][0-9])\..* cgroup v2$' docker info --format 'Docker {{.ServerVersion}} on cgroup v{{.CgroupVersion}}'
version 'io\.containerd\.snapshotter' docker info --format '{{.DriverStatus}}'
docker buildx version
[ "$(docker run --rm "$(image busybox)" sh -c 'ulimit -n')" = 1024 ] || fail "containers do not start with 1,024 open files"

stage "current Docker: the README's first command"
[[ ! -e target && ! -e ~/.m2/repository && -z $(image netops) ]] || fail "something was built or downloaded before"
read -r -a first_command < <(sed -n 's|^\./chaos run \([^#]*\).*|\1|p' README.md)
mkdir target
disk=$(used_disk)
free_memory >target/free-memory
while sleep 2; do free_memory; done >>target/free-memory &
sampler=$!
trap 'kill $sampler' EXIT
code=0
proven "${first_command[@]}" || code=$?
[ $code = 3 ] || grep -q '"single-replica"' reports/latest/summary.json || fail "the result is not the README's"
[ $code = 1 ] || void $code
kill $sampler
trap - EXIT
[ -n "$(image netops)" ] || fail "netops was not built"
memory=$(awk 'NR == 1 { first = least = $1 } $1 < least { least = $1 } END { print first - least }' target/free-memory)
echo "It took $memory MiB of memory at most, and $(($(used_disk) - disk)) MiB of disk beside the loaded images."
files=$(./chaos kubectl exec --namespace outage deploy/web -- sh -c 'ulimit -n')
echo "A pod may open $files files."
[ "$files" -gt 1024 ] || fail "the pod has Docker's soft limit"

stage "current Docker: a chart"
proven --stack src/test/helm/stack.yaml sound || void $?
./chaos down

stage "current Docker: a scenario through Maven"
# Without the options of .ci/common, which would repeat a BROKEN scenario.
scenario() { MAVEN_OPTS='' mvn -B -ntp verify -Pchaos '-Dit.test=AeternaPodLossScenario#theOthersServeOnWhenAPodDies'; }
if scenario 2>&1 | tee target/scenario.log; then
  grep -q 'Tests run: 1, Failures: 0, Errors: 0, Skipped: 0' target/scenario.log || fail "Maven did not run the scenario"
else
  grep -q 'VOID: ' target/scenario.log || fail "the scenario failed"
  void 3
fi
./chaos down

export CHAOS_TESTBED=aeterna-chaos CHAOS_TOPOLOGY=src/test/three-workers.yaml
testbed=(--topology "$CHAOS_TOPOLOGY" --image-source offline)

stage "current Docker: pod and network faults"
proven "${testbed[@]}" --stack examples/website/stack.yaml kill-pod-abruptly isolate-node || void $?

stage "current Docker: an image that Docker exports without its layers"
# Docker has unpacked these layers already, so it skips their compressed form.
# The registry is at the same address on the host and on each worker.
incomplete=127.0.0.1:5001/web:1
registry() { docker run -d --network "$1" -v published:/var/lib/registry -e REGISTRY_HTTP_ADDR=127.0.0.1:5001 "$(image registry)"; }
registries=("$(registry host)")
for node in 1 2 3; do registries+=("$(registry "container:$CHAOS_TESTBED-node-$node")"); done
docker save --output target/nginx.tar "$(image nginx)"
timeout 60 bash -c 'until : </dev/tcp/127.0.0.1/5001; do sleep 1; done' 2>/dev/null
python3 src/test/python/publish_image.py target/nginx.tar 5001 web 1
docker pull --quiet $incomplete
./chaos up "${testbed[@]}" --stack examples/website/stack.yaml --image "nginx=$incomplete" 2>&1 | tee target/incomplete.log
./chaos kubectl get pods --namespace website -o 'jsonpath={..imageID}' | grep -q "${incomplete%:*}@" || fail "no pod runs $incomplete"
if [ "$(docker save $incomplete | wc -c)" -lt 1000000 ]; then
  grep -q 'moby/moby#49473' target/incomplete.log || fail "no warning names the bug"
else
  echo "NOT CHECKED: the warning, because this Docker exports the image completely"
fi
docker rm -f "${registries[@]}" >/dev/null

stage "current Docker: an unchanged rebuild"
rebuild() {
  docker build --quiet --tag aeterna-chaos-rebuilt:dev --build-arg "BASE=$(image nginx)" --build-arg RECOVERY=0 src/test/rebuilt-image
}
deployed() {
  ./chaos up "${testbed[@]}" --stack src/test/rebuilt-image/stack.yaml >&2 &&
    ./chaos kubectl get pods --namespace rebuilt -o 'jsonpath={.items[*].metadata.uid}'
}
first=$(rebuild)
before=$(deployed)
second=$(rebuild)
after=$(deployed)
[ "$first" != "$second" ] || fail "the rebuild has the same id, so this check shows nothing"
[[ -n $before && $before == "$after" ]] || fail "the pod $before was replaced by $after"
echo "The image has a new id, and the pod was kept."

stage "current Docker: a changed rebuild"
src/test/rebuilt-image.sh "${testbed[@]}" || void $?

stage "current Docker: a power cut"
src/test/examples.sh nats-power-cut || void $?

exit $result
