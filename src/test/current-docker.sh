#!/bin/bash
# Runs the harness as a user who is not root, on the newest Docker that Debian has. It has the defaults of Docker 29: the containerd image
# store, BuildKit, API 1.44 or later, and a soft limit of 1,024 open files. The daemon and the harness share a container without a network.
#
#   src/test/current-docker.sh [COMMAND…]
#
# The command runs in a copy of this checkout. The default is src/test/current-docker/checks.sh. Its reports/ goes to target/current-docker.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
[ $# -gt 0 ] || set -- src/test/current-docker/checks.sh
here=aeterna-chaos-current-docker
copy=/home/developer/checkout
needed=(base node netops pause busybox registry coredns local-path metrics-server nginx nats)

as_developer() { docker exec -i --user developer --workdir $copy --env CHAOS_TESTBED=current-docker "$here" "$@"; }

./chaos images --image-source offline "${needed[@]}"
references=$(./chaos images --image-source offline --list "${needed[@]}" | awk '$3 ~ /^aeterna-chaos\// { print $3 }')
check_valid_until=true
! command -v apt-config >/dev/null || eval "$(apt-config shell check_valid_until Acquire::Check-Valid-Until/b)"
docker build -q -t "$here" --build-arg "BASE=$(grep /base: <<<"$references")" --build-arg "CHECK_VALID_UNTIL=$check_valid_until" \
  -f src/test/current-docker/Dockerfile images/offline/node >/dev/null

docker run -d --init --privileged --cgroupns=private --network none --name "$here" -v /var/lib/docker -v /var/lib/containerd \
  --env DOCKER_MIN_API_VERSION=1.44 "$here" bash -c 'ulimit -Sn 1024 && exec dockerd --feature containerd-snapshotter \
    --default-ulimit "nofile=1024:$(ulimit -Hn)" --default-runtime runc-without-sys-resource \
    --add-runtime runc-without-sys-resource=/usr/local/bin/runc-without-sys-resource' >/dev/null
finish() {
  rm -rf target/current-docker
  docker cp "$here:$copy/reports" target/current-docker >/dev/null 2>&1 || true
  # Releases the volumes' loop devices, which belong to the host.
  as_developer ./chaos down --name current-docker </dev/null || true
  docker rm -fv "$here" >/dev/null
}
trap finish EXIT
until docker exec "$here" docker version >/dev/null 2>&1; do
  [ "$(docker inspect -f '{{.State.Running}}' "$here")" = true ] || { docker logs "$here" 2>&1 | tail >&2 && exit 1; }
  sleep 1
done
# shellcheck disable=SC2086 # one argument for each
docker save $references | as_developer docker load -q

# The copy gets the compiled harness and its libraries, so the launcher needs no Maven.
git ls-files -z --cached --others --exclude-standard | tar -c --null -T - --ignore-failed-read target/launch/chaos.jar | as_developer tar -x
tr : '\n' <target/launch/classpath | tar -cP -T - --transform 's|^/*|target/libraries/|' | as_developer tar -x
sed -E "s#(^|:)/#\1$copy/target/libraries/#g" target/launch/classpath |
  as_developer sh -c 'cat >target/launch/classpath && command -v java >target/launch/stamp'

as_developer "$@" </dev/null
