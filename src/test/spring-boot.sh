#!/bin/bash
# Runs examples/spring-boot from the command line, with Maven on Spring Boot 3.5 and 4, and with Gradle, all on one testbed.
# Needs gradle on the PATH, and installs the harness into the local Maven repository. Exits with 3 if a run is VOID.
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
chaos=$PWD/chaos
topology=$PWD/src/test/three-workers.yaml
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mvn -B -q install --projects harness/junit --also-make -Dmaven.test.skip=true

cp -R examples/spring-boot "$work/notes"
cd "$work/notes"
mvn -B -q package

# Upstream's Java image may not be reachable.
"$chaos" images base
"${JAVA_HOME:+$JAVA_HOME/bin/}jlink" --add-modules java.se,jdk.unsupported --output "$work/java"
docker build --quiet --tag example-java:dev --file - "$work/java" <<END
FROM $(docker images --format '{{.Repository}}:{{.Tag}}' aeterna-chaos/base | sed -n 1p)
COPY . /opt/java
ENV PATH=/opt/java/bin:/usr/bin:/bin
END
docker build --quiet --tag example-notes:dev --build-arg JRE=example-java:dev .

same_testbed() {
  local now
  now=$("$chaos" kubectl get namespace kube-system --output 'jsonpath={.metadata.uid}')
  [ "$now" = "${testbed:=$now}" ] || { echo "FAILED: $1 replaced the testbed" >&2 && exit 1; }
}

# Spring Boot 3.5 has the oldest libraries, so its build creates the testbed.
"$chaos" down
testbed=

# Requires a build to end with a HELD report on the same testbed.
held() {
  local code=0 verdict
  rm -rf reports
  "$@" -Dchaos.stack=stack.yaml -Dchaos.topology="$topology" -Dchaos.images=offline || code=$?
  verdict=$(python3 -c 'import json, sys; print(json.load(sys.stdin)["scenarios"][0]["verdict"])' <reports/latest/summary.json)
  same_testbed "$1"
  [ "$verdict" != VOID ] || exit 3
  [ "$code" -eq 0 ] && [ "$verdict" = HELD ]
}

held mvn -B -q verify
"$chaos" run --stack stack.yaml --topology "$topology" --image-source offline
same_testbed chaos
sed -i.old 's|<version>3\.5\.[0-9]*<|<version>4.2.1<|' pom.xml
held mvn -B -q clean verify
held gradle --no-daemon --console=plain test chaosTest
