# Deployed by a chart. Who leads the keepers is said by a Lease.
stack: charted
deploy: {helm: chart, values: [charted-values.yaml]}
clients:
  web: {http: "charted-web:http/"}
  keeper: {http: "charted-keeper:80/"}
leaders:
  keeper: {lease: charted-keeper}
promises: {served again within: 30s, redundant again within: 3m}
