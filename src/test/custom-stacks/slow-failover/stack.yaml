# examples/operator with a planted defect in cluster.yaml. kill-leader must be BROKEN.
stack: orders
deploy:
  - manifests: https://raw.githubusercontent.com/cloudnative-pg/cloudnative-pg/v1.30.2/releases/cnpg-1.30.2.yaml
  - manifests: cluster.yaml
  - manifests: ../../../../examples/operator/schema.yaml
clients:
  db: {postgres: "db-rw:5432/app", secret: db-app}
leaders:
  db: {label: cnpg.io/instanceRole=primary}
promises:
  recoveryTime: 45s
  redundancyTime: 3m
  noDataLoss: [db]
