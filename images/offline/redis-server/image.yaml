about: Redis 7.0 and Sentinel without the start script of Aeterna's cache, for examples/known-failures
real: redis:7.0.15
from: redis
expect: {docker: 5s}
