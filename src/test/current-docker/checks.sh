#!/bin/bash
# The checks of src/test/current-docker.sh, which runs this script in its container. Exits with 3 if a run stays VOID.
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=/dev/null
. .ci/common
export CHAOS_TOPOLOGY=src/test/three-workers.yaml
testbed=(--name "$CHAOS_TESTBED" --topology "$CHAOS_TOPOLOGY" --image-source offline)

fail() { echo "FAILED: $*" >&2 && exit 1; }
image() { docker image ls --format '{{.Repository}}:{{.Tag}}' "aeterna-chaos/$1"; }

# A VOID run on a busy host does not keep the later checks from running.
result=0
void() {
  [ "$1" = 3 ] || exit "$1"
  result=3
}

stage "current Docker: its settings"
id
docker version --format '{{range .Server.Components}}{{.Name}} {{.Version}}, {{end}}API {{.Server.MinAPIVersion}} or later'
docker buildx version
[ "$(id -u)" != 0 ] || fail "the user is root"
[[ $(docker info --format '{{.DriverStatus}}') == *io.containerd.snapshotter* ]] || fail "Docker does not use the containerd store"
[ "$(docker run --rm "$(image busybox)" sh -c 'ulimit -n')" = 1024 ] || fail "containers do not start with 1,024 open files"

stage "current Docker: the website example"
proven "${testbed[@]}" --stack examples/website/stack.yaml kill-pod-abruptly power-off-node isolate-node || void $?
files=$(./chaos kubectl exec --namespace website deploy/web -- sh -c 'ulimit -n')
echo "A pod may open $files files."
[ "$files" -gt 1024 ] || fail "the pod has Docker's soft limit"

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
