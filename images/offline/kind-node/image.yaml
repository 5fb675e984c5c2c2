about: a node that kind makes, of Kubernetes' own programs; takes the place of kindest/node
real: kindest/node:v1.34.3
from: node
go:
  - {module: ../pause, package: ., output: pause, ldflags: "-s -w"}
  # kubeadm passes options that Debian's etcd does not have.
  - {module: etcd, package: ., output: etcd, ldflags: "-s -w"}
  # For its DNS relay, which must run before the harness can copy netops into the node.
  - {module: ../../netops, package: ., output: netops, ldflags: "-s -w"}
expect: {pause: 5s, etcd: 1m50s, netops: 15s, docker: 40s}
