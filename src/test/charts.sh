#!/bin/bash
# Renders charts with real Helm, from a private registry and a repository on loopback. Needs helm, python3 and Debian's docker-registry,
# but neither Docker nor a testbed. Set CHAOS to test another launcher, such as a package's.
set -euo pipefail
unset CDPATH
chaos=${CHAOS:-$(cd "$(dirname "$0")/../.." && pwd -P)/chaos}
scratch=$(mktemp -d)
servers=()
trap 'kill ${servers[@]+"${servers[@]}"} 2>/dev/null || true; rm -rf "$scratch"' EXIT
cd "$scratch"
export HELM_CONFIG_HOME=$scratch/helm HELM_CACHE_HOME=$scratch/helm DOCKER_CONFIG=$scratch/helm

fail() {
  echo "charts: $1" >&2
  exit 1
}

# Runs the harness, and checks its exit code and that its output contains a text.
says() {
  local code=0 wanted=$1 text=$2
  shift 2
  "$chaos" "$@" >out 2>&1 </dev/null || code=$?
  [ "$code" = "$wanted" ] && grep -qF -- "$text" out && return
  cat out >&2
  fail "'$*' exited with $code, expected $wanted and '$text'"
}

# Waits until a server's log names its address, and prints that.
address() {
  for _ in $(seq 120); do
    ! grep -m1 -oE '127\.0\.0\.1:[1-9][0-9]*' "$1" || return 0
    sleep 1
  done
  fail "the server did not start: $(cat "$1")"
}

crd() {
  echo "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: queues.$1},"
  echo "  spec: {group: $1, names: {kind: Queue}, versions: [{name: v1, served: true}]}}"
}

for program in helm python3 docker-registry; do
  command -v "$program" >/dev/null || fail "$program is not on the PATH"
done

mkdir -p operator/crds shop/crds shop/templates repository
echo '{apiVersion: v2, name: operator, version: 1.0.0}' >operator/Chart.yaml
echo '{apiVersion: v2, name: shop, version: 9.0.0}' >shop/Chart.yaml
crd operator.example >operator/crds/queue.yaml
crd own.example >shop/crds/queue.yaml
# The workload's name shows the chart's version and what the chart saw.
cat >shop/templates/all.yaml <<'END'
{{- $name := printf "v%s" (substr 0 1 .Chart.Version) }}
{{- range list "policy/v1/PodDisruptionBudget" "batch/v1beta1/CronJob" "own.example/v1/Queue" "operator.example/v1" }}
{{- $name = printf "%s-%s" $name (ternary "y" "n" ($.Capabilities.APIVersions.Has .)) }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}-{{ .Capabilities.KubeVersion.Minor }} }
spec:
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1", ports: [{containerPort: 80}]}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
END
helm package operator shop --version 1.0.0 -d repository >/dev/null
helm package shop --version 2.0.0 -d repository >/dev/null
helm repo index repository

# The bcrypt hash of "secret".
cat >htpasswd <<'END'
team:$2b$04$xu3YQQ9wnnZwmK7OEJMr6.2WnGJMRcAwbHfQsuQYWbfqi15jMpsZ6
END
echo "{version: 0.1, storage: {inmemory: {}}, http: {addr: '127.0.0.1:0'}, auth: {htpasswd: {realm: test, path: htpasswd}}}" >registry.yaml
docker-registry serve registry.yaml >registry.log 2>&1 &
servers+=($!)
python3 -u -m http.server --bind 127.0.0.1 --directory repository 0 >repository.log 2>&1 &
servers+=($!)
registry=$(address registry.log)
repository=http://$(address repository.log)

# Helm 3 falls back to plain HTTP on loopback.
[[ $(helm version --short) == v3.* ]] || says 2 --plain-http audit "oci://$registry/shop"
says 2 "helm registry login" audit "oci://$registry/shop" --plain-http
echo secret | helm registry login "$registry" --plain-http --username team --password-stdin >/dev/null 2>&1
for archive in repository/*.tgz; do
  helm push "$archive" "oci://$registry" --plain-http >pushed 2>&1
done
helm repo add team "$repository" >/dev/null

says 0 v9-y-n-y-n-30 audit shop --kube-version 1.30
says 0 v1-y-n-y-y-34 audit "oci://$registry/operator:1.0.0" "oci://$registry/shop" --chart-version 1.0.0 --plain-http
says 0 v2-y-n-y-n audit "oci://$registry/shop@$(grep -oE 'sha256:[0-9a-f]+' pushed)" --plain-http
says 0 v2-y-n-y-n audit shop --repo team
says 0 v1-y-n-y-n audit "$repository/shop-1.0.0.tgz"
says 2 3.0.0 audit shop --repo "$repository" --chart-version 3.0.0
says 0 "Wrote stack.yaml" init "oci://$registry/operator" shop --repo "$repository" --chart-version 1.0.0 --plain-http
says 0 v1-y-n-y-y-34 list faults --stack stack.yaml

echo "charts: $(helm version --short) renders local and remote charts for the testbed"
