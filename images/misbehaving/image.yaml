about: a web service with planted defects, for ./chaos bench judge --live
go:
  - {module: ., package: ., output: misbehaving, ldflags: "-s -w"}
expect: {misbehaving: 5s, docker: 5s}
