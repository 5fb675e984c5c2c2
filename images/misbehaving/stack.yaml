# The stack of ./chaos bench judge --live.
stack: misbehaving
deploy: {manifests: manifests.yaml}
clients:
  visitor:
    http: "web:80/"
    expect: {status: 200, body: welcome}
    deadline: 5s
  orders:
    http: "web:80/"
    write: {post: "${id}", to: /orders}
    # The answer lists all orders, so a key that is a prefix of another would hide a loss.
    read: "/orders?id=${id}"
    deadline: 5s
promises:
  recoveryTime: 20s
  redundancyTime: 60s
  noDataLoss: [orders]
