#!/bin/bash
# Checks that commands which need neither Docker nor a testbed print the same output under unusual host settings.
set -euo pipefail
unset CDPATH
home=$(cd "$(dirname "$0")/../.." && pwd -P)
began=$SECONDS
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# A launcher on the PATH calls itself by another name than its copy does, so another program hides it.
ln -s "$(type -P false)" "$scratch/chaos"
PATH=$scratch:$PATH

# Prints the output of the commands in a checkout, with the given environment variables.
# Suggested commands name the launcher by a path that works in the current directory, so each run starts in its checkout.
answers() (
  cd "$1"
  shift
  env "$@" "$PWD/chaos" list && env "$@" "$PWD/chaos" audit manifests
)

# Compares that output with the output under the default settings.
same() {
  local what=$1
  shift
  if ! answers "$@" >"$scratch/out" 2>"$scratch/err" || ! diff "$scratch/expected" "$scratch/out"; then
    cat "$scratch/err" >&2
    echo "environments: the output differs with $what" >&2
    exit 1
  fi
}

answers "$home" CHAOS_NOTHING=1 >"$scratch/expected"
[ -s "$scratch/expected" ]

# Also set Java's own properties, because the locale may not be installed.
same "a Turkish locale" "$home" LC_ALL=tr_TR.UTF-8 TZ=Asia/Kathmandu JAVA_TOOL_OPTIONS=-Duser.language=tr
same "Arabic digits" "$home" LC_ALL=ar_EG.UTF-8 JAVA_TOOL_OPTIONS="-Duser.language=ar -Duser.country=EG"
same "empty variables" "$home" HOME= XDG_CACHE_HOME= JAVA_HOME= DOCKER_HOST= HTTPS_PROXY= NO_PROXY= CI= TERM= COLUMNS= TMPDIR= GOPATH=
same "a proxy and a plain terminal" "$home" HTTPS_PROXY='http://me:p@ss%@corp_proxy.invalid:3128' TERM=dumb COLUMNS=20 NO_COLOR=1

# Copies the compiled classes to avoid a build. Modification times are preserved, because newer sources trigger a recompilation.
checkout="$scratch/My Projects é/it's \"here\""
mkdir -p "$checkout/target"
tar -C "$home" -cf - --exclude target chaos pom.xml docs harness scenarios stack images kind-config | tar -C "$checkout" -xf -
cp -Rp "$home/target/launch" "$checkout/target/launch"
same "spaces, quotes and é in the checkout's path, and the C locale" "$checkout" LC_ALL=C

echo "environments: the output is the same in 5 other environments, $((SECONDS - began)) s"
