about: services with planted defects, for ./chaos bench judge --live and for testing ./chaos explore
go:
  - {module: ., package: ., output: misbehaving, ldflags: "-s -w"}
expect: {misbehaving: 5s, docker: 5s}
