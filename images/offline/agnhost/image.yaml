about: the health service of grpc-go, in place of agnhost's command grpc-health-checking, for examples/tls-grpc
real: registry.k8s.io/e2e-test-images/agnhost:2.53
go:
  - {module: ., package: ., output: agnhost, tags: "", ldflags: "-s -w"}
expect: {agnhost: 40s, docker: 5s}
