about: the NATS server, for examples/known-failures/nats-power-cut
real: nats:2.12.1-alpine
from: busybox
go:
  - {module: ., package: github.com/nats-io/nats-server/v2, output: nats-server, ldflags: "-s -w"}
expect: {nats-server: 40s, docker: 5s}
