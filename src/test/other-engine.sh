#!/bin/bash
# Runs a command against a remote Docker daemon, as with Docker-in-Docker in CI. The daemon runs in its own container and is reached through
# DOCKER_HOST=tcp://…, so its published ports are not on 127.0.0.1. Needs locally built images (./chaos images --image-source offline). While the
# script runs, other containers on this host can also reach that daemon.
#
#   src/test/other-engine.sh [--version-2 | --podman] [COMMAND…]
#
# The default command kills a pod, powers off a node and isolates a node. It exits with 0 if all faults took effect and all promises held.
# --version-2 gives the daemon cgroup v2 on a cgroup v1 host. A controller cannot be in both hierarchies, so memory and CPU are neither
# limited nor measured. Processes are found, frozen and killed as on any cgroup v2 host.
# --podman runs the Podman service instead. Podman requires cgroup v2 for nodes.
set -euo pipefail
cd "$(dirname "$0")/../.."
engine=(dockerd -H unix:///var/run/docker.sock -H tcp://0.0.0.0:2375 --tls=false
  --add-runtime plain=/usr/local/bin/runc-without-sys-resource --default-runtime plain)
version=1
case ${1:-} in
  --version-2) version=2 && shift ;;
  --podman) version=2 engine=(podman system service --time 0 tcp://0.0.0.0:2375) && shift ;;
esac
[ $version = 1 ] || engine=(as-version-2 "${engine[@]}")
needed=()
if [ $# = 0 ]; then
  needed=(base node netops pause busybox registry coredns local-path metrics-server nginx)
  set -- ./chaos run --stack examples/website/stack.yaml --image-source offline --name other-engine kill-pod-abruptly power-off-node isolate-node
fi
here=aeterna-chaos-other-engine
work=$(mktemp -d)
finish() {
  docker rm -fv "$here" >/dev/null 2>&1 || true
  rm -rf "$work"
}
trap finish EXIT

./chaos images --image-source offline ${needed[@]+"${needed[@]}"}
references=$(./chaos images --image-source offline --list ${needed[@]+"${needed[@]}"} | awk '$3 ~ /^aeterna-chaos\// { print $3 }')
image() { grep "/$1:" <<<"$references"; }

cp images/offline/node/runc-without-sys-resource src/test/cgroups/as-version-2 src/test/cgroups/no-controllers/runc "$work/"
limit=$(ulimit -Hn)
cat >"$work/containers.conf" <<SETTINGS
[containers]
default_ulimits = ["nofile=$limit:$limit", "nproc=32768:32768"]
pids_limit = 0
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
runtime = "plain"
[engine.runtimes]
plain = ["/usr/local/bin/runc-without-sys-resource"]
SETTINGS
cat >"$work/Dockerfile" <<DOCKERFILE
FROM $(image base)
RUN apt-get update -qq \\
 && apt-get install -yqq --no-install-recommends docker.io podman netavark aardvark-dns iptables jq >/dev/null \\
 && mv /usr/sbin/runc /usr/sbin/runc.upstream
COPY runc /usr/sbin/
COPY runc-without-sys-resource as-version-2 /usr/local/bin/
COPY containers.conf /etc/containers/
DOCKERFILE
docker build -q -t "$here" "$work" >/dev/null
docker run -d --privileged --cgroupns=private --name "$here" -v /var/lib/docker -v /var/lib/containers "$here" "${engine[@]}" >/dev/null
there=tcp://$(docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$here"):2375
until docker -H "$there" version >/dev/null 2>&1; do
  [ "$(docker inspect -f '{{.State.Running}}' "$here")" = true ] || { docker logs "$here" 2>&1 | tail >&2 && exit 1; }
  sleep 1
done
# shellcheck disable=SC2086 # one argument for each
docker save $references | docker -H "$there" load -q

if [ $version = 2 ] && [ "$(docker info -f '{{.CgroupVersion}}')" = 1 ]; then
  for name in node kind-node metrics-server; do
    reference=$(image $name) || continue
    variant=$(src/test/cgroups/no-controllers/build $name "$reference")
    docker -H "$there" rmi "$reference" >/dev/null # Podman would keep both, and start the first
    docker save "$variant" | docker -H "$there" load -q
    docker -H "$there" tag "$variant" "$reference"
  done
fi
DOCKER_HOST=$there CHAOS_REMOTE_BIND_ADDRESS=0.0.0.0 "$@"
