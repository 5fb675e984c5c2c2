# Deployed from a Helm chart. A Lease identifies the leader of the keepers.
stack: charted
deploy: {helm: chart, values: [charted-values.yaml]}
clients:
  web: {http: "charted-web:http/"}
  keeper: {http: "charted-keeper:80/"}
leaders:
  keeper: {lease: charted-keeper}
promises: {recoveryTime: 30s, redundancyTime: 3m}
