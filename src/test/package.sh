#!/bin/bash
# Tests the published outputs outside this checkout: the package, and the artifact in Maven projects. Needs neither Docker nor a testbed.
set -euo pipefail
unset CDPATH
home=$(cd "$(dirname "$0")/../.." && pwd -P)
began=$SECONDS
scratch=$(mktemp -d)
trap 'chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
chmod 755 "$scratch"

fail() {
  echo "package: $1" >&2
  exit 1
}

# Runs a command, and checks its exit code and that its output contains a text.
says() {
  local code=0 wanted=$1 text=$2
  shift 2
  "$@" >"$scratch/out" 2>&1 </dev/null || code=$?
  [ "$code" = "$wanted" ] && grep -qF -- "$text" "$scratch/out" && return
  cat "$scratch/out" >&2
  fail "'$*' exited with $code, expected $wanted and '$text'"
}

# Deploys to a temporary repository, so that the local Maven repository is not changed.
deploy=org.apache.maven.plugins:maven-deploy-plugin:3.1.4:deploy
archive=$("$home/chaos" package "$deploy" "-DaltDeploymentRepository=published::file://$scratch/published")

# Runs as an unprivileged user if possible, with its own cache directory.
user=(env)
mkdir "$scratch/user" "$scratch/My Tools" "$scratch/project"
if [ "$(id -u)" = 0 ] && command -v runuser >/dev/null; then
  user=(runuser -u nobody -- env)
  chown nobody "$scratch/user" "$scratch/project"
fi
tar -xzf "$archive" -C "$scratch/My Tools"
package=$(echo "$scratch/My Tools/aeterna-chaos"-*)
chmod -R a-w "$package"
packaged() { (cd "$scratch/project" && "${user[@]}" HOME="$scratch/user" XDG_CACHE_HOME= PATH="$package/bin:$PATH" chaos "$@"); }
checkout() { (cd "$scratch/project" && PATH="$home:$PATH" chaos "$@"); }

printf 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 1}\n' >"$scratch/project/web.yaml"
for command in --version version list "list flavors" "audit manifests" "audit web.yaml"; do
  read -r -a words <<<"$command"
  checkout "${words[@]}" >"$scratch/expected" || true
  packaged "${words[@]}" >"$scratch/out" 2>"$scratch/err" || true
  [ -s "$scratch/expected" ] || fail "'$command' prints nothing"
  diff "$scratch/expected" "$scratch/out" || fail "'$command' prints different output in the package: $(cat "$scratch/err")"
done
says 0 "aeterna-chaos " packaged version
says 0 "Usage: chaos" packaged help
says 2 "needs the project's sources" packaged bench judge
says 2 "--reports" packaged run --reports "$package/reports"
says 2 "needs the project's sources" packaged test
[ "$(ls "$scratch/project")" = web.yaml ] || fail "read-only commands created files: $(ls "$scratch/project")"

# Benchmarks are not shipped, and test libraries are not on the launcher's class path.
read -r number _ <"$package/version"
jar=$(command -v jar) || jar=$JAVA_HOME/bin/jar
for module in "$package"/lib/aeterna-chaos-*.jar; do "$jar" --list --file "$module"; done >"$scratch/classes"
"$jar" --list --file "$package/lib/aeterna-chaos-core-$number.jar" >"$scratch/core"
! grep -E '^aeterna/chaos/(aeterna|scenarios|home/(stack|scenarios|images/api))/' "$scratch/core" ||
  fail "the core contains files of Aeterna's stack"
grep -q '^aeterna/chaos/cli/Main.class' "$scratch/classes" || fail "the library has no main class"
grep -q '^aeterna/chaos/driver/' "$scratch/classes" || fail "the package has no drivers"
! grep -E '^aeterna/chaos/(cli/bench|bench|mutation|simulation)/' "$scratch/classes" || fail "the library contains benchmark classes"
! find "$package" "$scratch/published" -name 'aeterna-chaos-*bench*' | grep . || fail "the benchmarks are shipped"
for architecture in amd64 arm64; do
  grep -q "/netops/bin/.*-linux-$architecture\$" "$scratch/classes" || fail "the library has no netops for $architecture"
done
# The programs are used only if the unpacked sources have the hash of those that were compiled.
sources() { (cd "$1" && find . -path ./bin -prune -o -type f -exec cksum {} \; -perm -u+x -print | sort); }
diff <(sources "$home/images/netops") <(sources "$(find "$scratch/user" -type d -path '*/images/netops')") ||
  fail "the package has other sources of netops, or other file modes"
for list in "$package/lib/classpath" "$home/target/launch/classpath"; do
  [ -s "$list" ] || fail "$list is missing or empty"
  ! grep -oE 'assertj|archunit|mockwebserver' "$list" || fail "$list contains test libraries"
done

# A user without a home directory, as is common in containers.
nowhere() { (cd "$scratch/project" && "${user[@]}" HOME=/nonexistent XDG_CACHE_HOME= "$package/bin/chaos" "$@"); }
says 0 "PoolerLoss" nowhere list

chmod u+w "$package/lib"
rm -f "$package"/lib/postgresql-*.jar
says 2 "is incomplete: lib/postgresql-" packaged list

# The example's local repository starts empty. Libraries are resolved from this host's repository when it has them.
repositories() {
  local kind=$1 id
  echo "<${kind%y}ies>"
  for id in published known; do
    echo "<$kind><id>$id</id><url>file://$scratch/$id</url><snapshots><enabled>true</enabled></snapshots></$kind>"
  done
  echo "</${kind%y}ies>"
}
ln -s "$HOME/.m2/repository" "$scratch/known"
{
  echo '<settings><profiles><profile><id>here</id>'
  repositories repository
  repositories pluginRepository
  echo '</profile></profiles><activeProfiles><activeProfile>here</activeProfile></activeProfiles></settings>'
} >"$scratch/settings.xml"
cp -R "$home/examples/maven-project" "$scratch/example"
rm -rf "$scratch/example/target"
cd "$scratch/example"
# JUnit must find the scenario, and the scenario must resolve everything except a testbed.
says 1 "PoolerLossIT.theOtherPoolerServes" mvn -B -s "$scratch/settings.xml" -Dmaven.repo.local="$scratch/repository" verify \
  -Dchaos.dryRun=true -Dchaos.testbed=not-there

echo "package: the archive and the artifact work outside of the checkout, $((SECONDS - began)) s"
