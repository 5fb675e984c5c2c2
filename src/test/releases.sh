#!/bin/bash
# Gates each release of src/test/releases against its reference, and scores the results. Needs Docker, Go, Python, git, patch, helm and kubectl.
# Usage: releases.sh [NAME...]; all by default. Exits with 1 if a result is wrong, and otherwise with 3 if one is unproven.
#        releases.sh --write DIRECTORY [NAME...] only writes DIRECTORY/NAME/reference and DIRECTORY/NAME/release.
# CHAOS names the launcher, CHAOS_OPTIONS adds options to each run, and CHAOS_TESTBED names the testbed. The reports are in target/releases.
set -euo pipefail
unset CDPATH
home=$(cd "$(dirname "$0")/../.." && pwd)
files=$home/src/test/releases
reports=$home/target/releases
chaos=${CHAOS:-$home/chaos}
read -r -a options <<<"${CHAOS_OPTIONS:-}"
export CHAOS_TESTBED=${CHAOS_TESTBED:-aeterna-chaos}

refuse() {
  echo "releases: $*" >&2
  exit 2
}

# Usage: derive NAME FROM VERSION. Copies the directory FROM to VERSION, and applies the case's changes for that version.
derive() {
  local changes
  cp -R "$2" "$3"
  changes=$(awk -v version="+++ ${3##*/}/" '/^--- / { from = $0; getline; wanted = index($0, version) == 1; if (wanted) print from } wanted' \
    "$files/cases/$1.patch")
  [ -z "$changes" ] || patch -d "$3" -p1 -F0 -f -s --no-backup-if-mismatch <<<"$changes" || refuse "the changes of '$1' do not fit the base"
}

# Usage: write NAME DIRECTORY
write() {
  [ ! -e "$2" ] || refuse "$2 exists already"
  mkdir -p "$2"
  derive "$1" "$files/base" "$2/reference"
  derive "$1" "$2/reference" "$2/release"
  echo "stack: $1" | tee -a "$2/reference/stack.yaml" >>"$2/release/stack.yaml"
}

# Usage: commit DIRECTORY. Makes its release the working tree of a repository, whose branch main is its reference.
commit() {
  git init --quiet --initial-branch main "$1/reference"
  git -C "$1/reference" add --all
  git -C "$1/reference" -c user.name=shop -c user.email=shop@example.test -c commit.gpgSign=false commit --quiet --message reference
  mv "$1/reference/.git" "$1/release"
}

build_images() {
  local image
  mkdir "$work/image"
  CGO_ENABLED=0 GOOS=linux go build -C "$files/app" -trimpath -buildvcs=false -ldflags '-s -w' -o "$work/image/shop"
  cp "$files/app/Dockerfile" "$work/image"
  for image in $(CGO_ENABLED=0 go run -C "$files/app" -trimpath . images); do
    # Without the label, the shop and the store of one version would be the same image, and a pod's status could name the other.
    docker build --quiet --build-arg "VERSION=${image##*:}" --label "org.opencontainers.image.title=${image%:*}" --tag "$image" \
      "$work/image" >/dev/null 2>"$work/build.log" || refuse "$image cannot be built: $(cat "$work/build.log")"
  done
}

remove_namespace() {
  [ -z "$running" ] || "$chaos" kubectl delete namespace "$running" --ignore-not-found --wait=false </dev/null >>"$reports/$running/cleanup.log" 2>&1 ||
    echo "releases: the namespace $running was not removed. See $reports/$running/cleanup.log" >&2
  running=
}

destination=
if [ "${1:-}" = --write ]; then
  destination=${2:-}
  [ -n "$destination" ] || refuse "--write needs a directory"
  shift 2
fi
if [ $# -eq 0 ]; then
  for file in "$files"/cases/*.patch; do
    set -- "$@" "$(basename "$file" .patch)"
  done
fi
for name in "$@"; do
  [[ $name != */* && -f $files/cases/$name.patch ]] || refuse "unknown case '$name'. The cases are in $files/cases"
done
if [ -n "$destination" ]; then
  for name in "$@"; do write "$name" "$destination/$name"; done
  exit
fi
command -v "$chaos" >/dev/null || refuse "the launcher $chaos does not exist. Correct CHAOS"

work=$(mktemp -d)
running=
trap 'remove_namespace; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
build_images
for name in "$@"; do
  rm -rf "${work:?}/$name" "${reports:?}/$name"
  write "$name" "$work/$name"
  mkdir -p "$reports/$name"
  against=$work/$name/reference/stack.yaml
  if grep -qx 'Against: git' "$files/cases/$name.patch"; then
    commit "$work/$name"
    against=main
  fi
  running=$name began=$SECONDS code=0
  "$chaos" run --name "$CHAOS_TESTBED" --reports "$reports/$name" --stack "$work/$name/release/stack.yaml" \
    --against "$against" ${options[@]+"${options[@]}"} </dev/null >"$reports/$name/log" 2>&1 || code=$?
  echo "$code $((SECONDS - began))" >"$reports/$name/exit"
  remove_namespace
  python3 "$files/score.py" line "$reports" "$name"
done
python3 "$files/score.py" total "$reports" "$@"
