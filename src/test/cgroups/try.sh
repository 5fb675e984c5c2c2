#!/bin/bash
# Tests the single-node faults on a cgroup v2 kernel, whatever the host uses. It boots User-mode Linux with Docker, one node and one pod.
# Requires Debian and root. Takes about 15 minutes, or 30 on a busy host. Exits with 0 if every fault was observed, was undone and left
# nothing behind.
#
#   src/test/cgroups/try.sh [--again] [DIRECTORY]   DIRECTORY caches the disk and the images (at most 10 GB)
#                                                   --again reuses them unchanged, and needs no Docker on this host
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
again=no
[ "${1:-}" != --again ] || { again=yes && shift; }
folder=$(realpath -m "${1:-/tmp/aeterna-chaos-cgroups}")

try() {
  cp "$here/faults.sh" "$folder/share/"
  rm -f "$folder/share/result"
  cd "$folder"
  linux mem=6G ubd0=disk.img root=/dev/ubda rootfstype=ext4 rw init=/init1 con=null con0=fd:0,fd:1 quiet </dev/null
  [ "$(cat share/result 2>/dev/null)" = 0 ]
}
if [ "$again" = yes ]; then
  [ -e "$folder/disk.img" ] || { echo "$folder has no disk image yet: run without --again" >&2 && exit 2; }
  try
  exit
fi

needed=(base node netops pause busybox)
"$here/../../../chaos" images --image-source offline "${needed[@]}"
images=$("$here/../../../chaos" images --image-source offline --list "${needed[@]}")
image() { awk -v name="$1" '$1 == name { print $3 }' <<<"$images"; }

[ -x /usr/bin/linux ] || { apt-get update -qq && apt-get install -yqq --no-install-recommends --no-remove user-mode-linux; }
mkdir -p "$folder/share/images"
cd "$folder"

if [ ! -e disk.img ]; then
  mkdir -p root
  tools="docker.io iptables kmod iproute2 procps ca-certificates jq"
  printf 'FROM %s\nRUN apt-get update -qq && apt-get install -yqq --no-install-recommends %s >/dev/null\n' "$(image base)" "$tools" |
    docker build -q -t aeterna-chaos/cgroups - >/dev/null
  made=$(docker create aeterna-chaos/cgroups true)
  docker export "$made" | tar -x -C root
  docker rm "$made" >/dev/null
  docker rmi aeterna-chaos/cgroups >/dev/null
  mkdir -p root/lib/modules
  cp -r /usr/lib/uml/modules/* root/lib/modules/
  sed "s|@SHARE@|$folder/share|" "$here/init" >root/init1
  chmod 755 root/init1
  truncate -s 8G disk.img.part
  mke2fs -q -F -t ext4 -d root disk.img.part
  mv disk.img.part disk.img
  rm -rf root
fi

{
  for name in "${needed[@]:1}"; do
    reference=$(image "$name")
    echo "$name=$reference"
    file="share/$(tr '/:' '--' <<<"$reference").tar"
    [ -e "$file" ] || docker save -o "$file" "$reference"
    case $name in pause | busybox) cp "$file" share/images/ ;; esac
  done
} >share/names
sed -n '1,/^$/p' /proc/cpuinfo >share/cpuinfo # the kubelet needs a CPU clock speed, which this kernel does not report
try
