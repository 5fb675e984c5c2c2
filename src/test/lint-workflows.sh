#!/bin/bash
# Checks the workflows and the action's steps. Usage: lint-workflows.sh ACTIONLINT, which is a command or an absolute path.
set -euo pipefail
unset CDPATH
actionlint=${1:?the actionlint program is missing}
home=$(cd "$(dirname "$0")/../.." && pwd)
repository=$(mktemp -d)
trap 'rm -rf "$repository"' EXIT
cd "$repository"

# actionlint checks inputs and outputs only for an action in the same repository.
mkdir -p .git .github/workflows
cp -R "$home/action" .
for workflow in "$home"/.github/workflows/*.yaml "$home"/docs/ci/*.yaml "$home"/examples/github-action/.github/workflows/*.yaml; do
  sed 's|YOUR_ORG/aeterna-chaos/action@COMMIT|./action|' "$workflow" >".github/workflows/${workflow##*/}"
done

# It does not read the steps of a composite action, so they become those of a reusable workflow.
awk '
  /^[a-z]/ { section = $1 }
  /^inputs:/ { print "on:\n  workflow_call:" }
  section == "inputs:" { print "    " $0; if (/^  [a-z-]+:$/) print "        type: string" }
  /^runs:/ { print "jobs:\n  action:\n    runs-on: ubuntu-24.04" }
  section == "runs:" && !/^runs:|^  using:/ { print "  " $0 }' action/action.yml >.github/workflows/action.yaml
"$actionlint"

sed 's/ stack:/ misspelled:/' .github/workflows/pull-request.yaml >.github/workflows/control.yaml
if [[ $("$actionlint" .github/workflows/control.yaml) != *'input "misspelled" is not defined'* ]]; then
  echo "lint-workflows: actionlint did not notice an input that the action lacks" >&2
  exit 1
fi
