#!/bin/bash
# Deletes large toolchains from a GitHub-hosted runner. Docker's images stay, because the job may have built them.
set -euo pipefail
[ "${RUNNER_ENVIRONMENT:-}" = github-hosted ] || { echo "::error::Only a GitHub-hosted runner is cleaned." && exit 2; }

df -h /
# The run may fit without the space, so a failure does not end the job.
sudo -n rm -rf /usr/local/lib/android /usr/share/dotnet /usr/local/.ghcup /usr/share/swift /opt/hostedtoolcache/CodeQL ||
  echo "::warning::Not all toolchains could be deleted."
df -h /
