# Upgrades whose verdicts depend on Helm's own behaviour. src/test/helm.sh runs them.
stack: helm-test
deploy: [chart]
clients:
  visitor: {http: "web:80/"}
promises: {recoveryTime: 5s, redundancyTime: 40s}
observation: {window: 3s, baseline: 3s, quiet: 5s, timeout: 45s}
experiments:
  sound: {fault: {upgrade-chart: {helm: chart, set: [version=two]}, duration: 3s}}
  dropped-claim: {fault: {upgrade-chart: {helm: chart, set: [claim=false]}, duration: 3s}}
  rotated-password: {fault: {upgrade-chart: {helm: chart, set: [keepPassword=false]}, duration: 3s}}
  failed-migration: {fault: {upgrade-chart: {helm: chart, set: [version=two, migration=exit 1]}, duration: 3s}}
  slow-migration: {fault: {upgrade-chart: {helm: chart, set: [version=killed, migration=sleep 20]}, duration: 3s}}
expected:
  rotated-password: "BROKEN (faultCompletes): the new pods have another password than the database"
  failed-migration: "BROKEN (faultCompletes): the hook fails only in an upgrade"
