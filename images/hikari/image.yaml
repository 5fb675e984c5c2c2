about: a service with the default settings of HikariCP and the PostgreSQL driver, for src/test/hung-pool
from: base
expect: {jars: 10s, docker: 60s}
