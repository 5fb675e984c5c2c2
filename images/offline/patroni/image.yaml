about: Patroni 3.0 with PostgreSQL 15, for examples/known-failures
# No `real`: Patroni publishes no image. Manifests name this one as aeterna-chaos/patroni.
from: postgresql
expect: {docker: 40s}
