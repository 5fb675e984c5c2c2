# PostgreSQL run by the CloudNativePG operator: ./chaos run --stack examples/operator/stack.yaml kill-leader
# Without access to GitHub and ghcr.io, build the operator first: ./chaos images cloudnative-pg
stack: orders
deploy:
  - manifests: https://raw.githubusercontent.com/cloudnative-pg/cloudnative-pg/v1.30.2/releases/cnpg-1.30.2.yaml
  - manifests: cluster.yaml
  - manifests: schema.yaml
nodeTimers: tuned    # assumes a cluster that notices a failed node in 10 s
clients:
  db: {postgres: "db-rw:5432/app", secret: db-app}
leaders:
  db: {label: cnpg.io/instanceRole=primary}
promises:
  recoveryTime: 45s
  redundancyTime: 3m
  noDataLoss: [db]
