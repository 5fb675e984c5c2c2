# Miniflux, a reader of feeds: two replicas over one PostgreSQL. Its users' categories must survive whatever dies.
stack: feeds
deploy: {manifests: manifests}
clients:
  reader:
    http: "miniflux:8080/healthcheck"
    write: {post: '{"title": "${id}"}', to: /v1/categories}
    read: "/v1/categories?title=${id}"
    secret: miniflux-admin
    every: 1s                    # it checks the password each time, which takes a tenth of a processor's second
promises:
  recoveryTime: 30s
  redundancyTime: 3m
  noDataLoss: [reader]
observation:
  errorBudget: 3%                # at one request a second, the default of 1% needs windows of 100 s
