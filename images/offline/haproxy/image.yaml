about: HAProxy 2.6, for examples/known-failures
real: haproxy:2.6.12
from: base
expect: {docker: 20s}
