# Miniflux, a feed reader: two replicas and one PostgreSQL instance. Categories that users create must survive every fault.
stack: feeds
deploy: {manifests: manifests}
clients:
  reader:
    http: "miniflux:8080/healthcheck"
    write: {post: '{"title": "${id}"}', to: /v1/categories}
    read: "/v1/categories?title=${id}"
    secret: miniflux-admin
    every: 1s                    # Miniflux checks the password on every request, which takes 0.1 s of CPU
promises:
  recoveryTime: 30s
  redundancyTime: 3m
  noDataLoss: [reader]
observation:
  errorBudget: 3%                # at one request per second, the default of 1% needs windows of 100 s
