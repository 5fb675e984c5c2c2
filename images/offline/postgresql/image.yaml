about: Debian's PostgreSQL 15, the base of the images postgres and patroni
from: base
# CloudNativePG reads the major version from the tag.
version: "15"
expect: {docker: 45s}
