#!/bin/bash
# Runs the extensions of examples/maven-project from a jar: HELD, and then the custom fault's rollback after SIGKILL, by the watcher and
# by the next command. Reuses a running testbed, and leaves it running. Exits with 3 if the first run stays VOID.
set -euo pipefail
unset CDPATH CHAOS_EXTENSIONS
cd "$(dirname "$0")/../.."
example=examples/maven-project
work=$(mktemp -d)
jar=$work/extension.jar
run=
trap '[ -z "$run" ] || { kill "$run"; wait "$run"; } 2>/dev/null || true; rm -rf "$work"' EXIT

fail() {
  [ ! -f "$work/log" ] || tail -n 30 "$work/log" >&2
  echo "FAILED: $*" >&2
  exit 1
}

# Usage: await SECONDS COMMAND...
await() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    [ $SECONDS -lt $deadline ] || fail "still not true after $1 s: ${*:2}"
    sleep 1
  done
}

has() { ./chaos kubectl exec -n website "$pod" -- test -e "$1" </dev/null 2>/dev/null; }
ended() { ! ps -o stat= -p "$1" | grep -qv Z; }
injecting() {
  ! ended "$run" || fail "the run ended before its fault"
  pod=$(cat "$work"/reports/*/history.jsonl 2>/dev/null | sed -n '/"type":"Injecting"/s|.*"website/\(web-[a-z0-9-]*\)".*|\1|p' | sed -n 1p)
  [ -n "$pod" ]
}

# Starts a run and waits until its fault is in place. Sets run, watcher and pod.
inject() {
  rm -rf "$work/reports"
  ./chaos --extension "$jar" run --stack $example/stack.yaml --reports "$work/reports" unready-pod >"$work/log" 2>&1 &
  run=$!
  await 180 injecting
  await 15 has /run/ready.hidden-by-chaos
  watcher=$(pgrep -P "$run" -f WatcherMain) || fail "the run has no watcher"
}

# Usage: crash [OTHER_PROCESS]
crash() {
  kill -KILL "$@" "$run"
  wait "$run" 2>/dev/null || true
  run=
}

# Any command builds target/launch.
./chaos list faults >/dev/null
tools=${JAVA_HOME:+$JAVA_HOME/bin/}
"${tools}javac" -proc:none --release 25 -d "$work/classes" -cp "target/launch/chaos.jar:$(cat target/launch/classpath)" $example/src/main/java/org/example/*.java
"${tools}jar" --create --file "$jar" -C "$work/classes" . -C $example/src/main/resources .

for _ in 1 2; do
  code=0
  ./chaos --extension "$jar" run --stack $example/stack.yaml unready-pod || code=$?
  [ "$code" -eq 3 ] || break
done
[ "$code" -ne 3 ] || exit 3
[ "$code" -eq 0 ] || fail "expected HELD, but the exit code is $code"

inject
crash
await 30 has /run/ready
await 30 ended "$watcher"
echo "The watcher rolled the fault back."

inject
crash "$watcher"
! ./chaos heal >"$work/log" 2>&1 || fail "heal succeeded without the extension"
grep -q -e --extension "$work/log" || fail "heal did not ask for the extension"
has /run/ready.hidden-by-chaos || fail "the fault ended without its rollback"
./chaos --extension "$jar" heal
has /run/ready || fail "heal did not roll the fault back"
echo "Without the watcher, the next command with the extension rolled the fault back."
