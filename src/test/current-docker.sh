#!/bin/bash
# Runs the harness in a container that resembles a GitHub runner or a developer's machine: a new clone, a user who is not root, JDK 25,
# this host's Maven, Helm 4, and the newest Docker that Debian has, on cgroup v2. That Docker has the defaults of Docker 29: the containerd image
# store, BuildKit, API 1.44 or later, and a soft limit of 1,024 open files. Needs micromamba, and the whole machine.
#
#   src/test/current-docker.sh [COMMAND…]
#
# The command runs in the clone, which has the files of this working tree. The default is src/test/current-docker/checks.sh.
# Its reports/ goes to target/current-docker. On a cgroup v1 host, the cgroups have no controllers, so nothing is limited or weighted.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
[ $# -gt 0 ] || set -- src/test/current-docker/checks.sh
here=aeterna-chaos-current-docker
clone=/home/developer/checkout
# They stand for the images that a user pulls. netops is missing, because every checkout builds it.
needed=(base node pause busybox registry coredns local-path metrics-server nginx nats
  api s3 postgresql-18 cloudnative-pg pgbouncer barman-cloud qdrant redis dragonfly-operator opal)
context=$(mktemp -d)

as_developer() { docker exec -i --user developer --workdir $clone "$here" "$@"; }

finish() {
  rm -rf "$context" target/current-docker
  docker cp "$here:$clone/reports" target/current-docker >/dev/null 2>&1 || true
  # Releases the volumes' loop devices, which belong to the host.
  as_developer sh -c '[ ! -e target/launch/stamp ] || ./chaos down' </dev/null || true
  docker rm -fv "$here" >/dev/null 2>&1 || true
}

./chaos images --image-source offline "${needed[@]}"
listed=$(./chaos images --image-source offline --list "${needed[@]}")
image() { awk -v name="$1" '$1 == name { print $3 }' <<<"$listed"; }
trap finish EXIT

micromamba create --yes --quiet --prefix "$context/conda" --channel conda-forge --override-channels --no-deps kubernetes-helm=4
mkdir "$context/tools" "$context/certificates"
mv "$context/conda/bin" "$context/tools/"
cp -RL "$(dirname "$(readlink -f "$(command -v mvn)")")/.." "$context/tools/maven"
ln -s ../maven/bin/mvn "$context/tools/bin/"
rm -r "$context/conda"
[ ! -d /usr/local/share/ca-certificates ] || cp -RL /usr/local/share/ca-certificates/. "$context/certificates"
cp src/test/current-docker/Dockerfile images/offline/node/runc-without-sys-resource src/test/cgroups/{as-version-2,no-controllers/runc} \
  "$context/"
check_valid_until=true
! command -v apt-config >/dev/null || eval "$(apt-config shell check_valid_until Acquire::Check-Valid-Until/b)"
docker build -q -t "$here" --build-arg "BASE=$(image base)" --build-arg "CHECK_VALID_UNTIL=$check_valid_until" "$context" >/dev/null

# The clone downloads its libraries from where this host does.
docker run -d --init --privileged --cgroupns=private --name "$here" -v /var/lib/docker -v /var/lib/containerd \
  --env "GOPROXY=$(go env GOPROXY)" --env DOCKER_MIN_API_VERSION=1.44 "$here" as-version-2 bash -c 'ulimit -Sn 1024 &&
    exec dockerd --feature containerd-snapshotter --default-ulimit "nofile=1024:$(ulimit -Hn)" \
    --default-runtime runc-without-sys-resource --add-runtime runc-without-sys-resource=/usr/local/bin/runc-without-sys-resource' >/dev/null
until docker exec "$here" docker version >/dev/null 2>&1; do
  [ "$(docker inspect -f '{{.State.Running}}' "$here")" = true ] || { docker logs "$here" 2>&1 | tail >&2 && exit 1; }
  sleep 1
done
[ ! -f ~/.m2/settings.xml ] || as_developer sh -c 'mkdir ~/.m2 && cat >~/.m2/settings.xml' <~/.m2/settings.xml

host_cgroups=$(docker info -f '{{.CgroupVersion}}')
declare -A loaded
for name in "${needed[@]}"; do
  case $host_cgroups-$name in
    1-node | 1-metrics-server) loaded[$name]=$(src/test/cgroups/no-controllers/build "$name" "$(image "$name")") ;;
    *) loaded[$name]=$(image "$name") ;;
  esac
done
docker save "${loaded[@]}" | as_developer docker load -q
for name in node metrics-server; do as_developer docker tag "${loaded[$name]}" "$(image $name)" </dev/null; done

git ls-files -z --cached --others --exclude-standard | tar -c --null -T - --ignore-failed-read | as_developer tar -x
as_developer sh -c 'git init -q -b main && git add -A &&
  git -c user.name=developer -c user.email=developer@example.invalid commit -q -m "Import the working tree"' </dev/null

as_developer "$@" </dev/null
