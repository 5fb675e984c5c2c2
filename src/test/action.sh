#!/bin/bash
# Runs the pull request workflow of examples/github-action, with one fault in place of the upgrade, on a small testbed that it then removes.
# Usage: action.sh [--compiled] [broken | rerun | held]...; all by default. Exits with 3 if a run is VOID.
#
#   broken      a planted defect fails the job
#   rerun       the same, and no kind of rerun passes, even without the defect
#   held        the example passes the gate, and the action removes the testbed
#   --compiled  the action's checkout gets this checkout's compiled classes
set -euo pipefail
unset CDPATH
cd "$(dirname "$0")/../.."
python=python3
if ! python3 -c 'import yaml' 2>/dev/null; then
  python=target/python/venv/bin/python
  [ -x $python ] || python3 -m venv target/python/venv
  $python -m pip install --quiet --disable-pip-version-check --constraint src/test/python/requirements.txt PyYAML
fi
exec $python -B -u src/test/python/action_on_testbed.py "$@"
