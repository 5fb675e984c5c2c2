# The same stack with a planted defect: killing a pod of either workload is BROKEN (recoveryTime).
stack: tls-grpc
deploy:
  - {run: sh create-secrets.sh, once: true}
  - manifests: services.yaml
  - manifests: workloads-one-replica.yaml
clients:
  site:
    https: "site:443/"
    http2: true
    tls: {ca: site-tls, serverName: shop.example.test, clientCertificate: visitor-tls}
    headers:
      Authorization: {secret: site-token, prefix: Bearer}
    expect: {body: Welcome}
  quote: {grpc: "quote:5000"}
promises:
  recoveryTime: 8s
  redundancyTime: 2m
