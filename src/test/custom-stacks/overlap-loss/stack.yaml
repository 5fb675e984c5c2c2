# The planted defect of ./chaos explore. The ledger survives every single fault. It loses acknowledged writes if its primary fails
# while it is cut off from its followers. With the argument "strict" in ledger.yaml, it loses none.
stack: overlap-loss
deploy: {manifests: ledger.yaml}
clients:
  orders:
    http: "ledger:8080/"
    write: {post: "${id}", to: /orders}
    read: "/orders/${id}"
leaders:
  ledger: {label: role=primary}
promises:
  recoveryTime: 30s
  redundancyTime: 2m
  noDataLoss: [orders]
observation:
  baseline: 5s
  window: 5s
  quiet: 5s
  timeout: 2m
