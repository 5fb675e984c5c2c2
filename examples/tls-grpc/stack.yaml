stack: tls-grpc
deploy:
  - {run: sh create-secrets.sh, once: true}
  - manifests: services.yaml
  - manifests: workloads.yaml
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
