#!/bin/bash
# Checks the format of the Go modules that have tests, and vets and tests them. The image build covers modules that only pin third-party programs.
#
# Usage: go.sh small|large. Large modules compile third-party clients and servers for minutes, so ./chaos test only checks their format.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
size=${1:-}
[[ $size == small || $size == large ]] || { echo "Usage: $0 small|large" >&2 && exit 2; }
if ! command -v go >/dev/null; then
  echo "go: NOT CHECKED: Go modules, because Go is not installed (./chaos doctor --install installs it)" >&2
  exit 0
fi

# Same flags as the image build, so that both share the compiler cache.
export CGO_ENABLED=0 GOFLAGS="${GOFLAGS:-} -trimpath"
while IFS= read -r -d '' file; do
  module=${file%/go.mod}
  [[ $module != images/* ]] || [ -n "$(find "$module" -name '*_test.go')" ] || continue
  unformatted=$(gofmt -l "$module")
  [ -z "$unformatted" ] || { echo "go: not formatted: $unformatted. Run gofmt -w on it." >&2 && exit 1; }
  if grep -qE 'k8s.io/client-go|versitygw|jackc/pgx|etcd.io/raft' "$file"; then [ "$size" = large ]; else [ "$size" = small ]; fi || continue
  (cd "$module" && GOOS=linux go vet ./...)
  if [ "$(uname -s)" = Linux ]; then
    (cd "$module" && go test -vet=off ./...)
  else
    echo "go: NOT CHECKED: the tests of $module, because they need Linux" >&2
  fi
done < <(find images harness/bench src/test -name target -prune -o -name go.mod -print0)
