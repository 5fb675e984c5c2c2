about: PostgreSQL 15 as CloudNativePG's instance manager wants it
from: base
# CloudNativePG reads the major version from the tag.
version: "15"
expect: {docker: 45s}
