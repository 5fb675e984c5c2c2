# The upstream software of each component: its images, the operator manifest to apply first, and the features that it lacks.
# A component uses these images if all of them are available locally or can be pulled, or if you pass --flavor postgres=real. Override
# an image with --image postgres=...
#
# Otherwise the images are built locally. Images under `built` are built from upstream's source code. Components without `built` use a
# substitute. If upstream needs different manifests than the substitute, real/<component>/ replaces stack/<component>/, and
# real/<component>.yaml patches the shared ones.
postgres:
  images:
    postgres: ghcr.io/cloudnative-pg/postgresql:18.7-minimal-trixie         # without Barman, which the backup plugin provides
    postgres-operator: ghcr.io/cloudnative-pg/cloudnative-pg:1.30.2
  # The recipe in images/ for each of the images above.
  built: {postgres: postgresql-18, postgres-operator: cloudnative-pg}
  # Override with another URL or a file: --operator postgres=...
  operator: https://raw.githubusercontent.com/cloudnative-pg/cloudnative-pg/v1.30.2/releases/cnpg-1.30.2.yaml
  operatorSha256: ea4cc355b394e10661d30c6b409cefb19029dd973bccb76b1ed8c789985bc68c

pooler:
  images:
    pooler: ghcr.io/cloudnative-pg/pgbouncer:1.26.1
  built: {pooler: pgbouncer}

# The Barman Cloud plugin. It works with any S3-compatible object store.
backup:
  images:
    backup: ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.15.0      # the sidecar of each PostgreSQL pod
    backup-operator: ghcr.io/cloudnative-pg/plugin-barman-cloud:v0.15.0
  built: {backup: barman-cloud, backup-operator: barman-cloud}
  # Only the ObjectStore CRD. The other objects are in stack/backup/plugin.yaml.
  operator: >-
    https://raw.githubusercontent.com/cloudnative-pg/plugin-barman-cloud/v0.15.0/config/crd/bases/barmancloud.cnpg.io_objectstores.yaml
  operatorSha256: 2d8be9265b99571a560e80f2a54dbbcc19cbfb2254575ff2e7bba9dc4429e99e

qdrant:
  images:
    qdrant: docker.io/qdrant/qdrant:v1.19.0-unprivileged                    # the variant that runs as user 1000

cache:
  images:
    cache: docker.dragonflydb.io/dragonflydb/dragonfly:v1.40.1
    cache-operator: docker.dragonflydb.io/dragonflydb/operator:v1.6.1
  operator: https://raw.githubusercontent.com/dragonflydb/dragonfly-operator/v1.6.1/manifests/dragonfly-operator.yaml
  operatorSha256: 5a7d65e8d0e1925a4a7a895fd2d6d2cbbb1d7adab5756d80c82f2210bb2434c5

opal:
  images:
    opal: docker.io/permitio/opal-server:0.9.9

api:
  # Selected only by --chart, --image api=... or --flavor api=real, not by --image-source auto or --image-source real.
  onlyWhenAsked: a third of the scenarios write memories, which this release does not store
  images:
    api: ghcr.io/kikokikok/aeterna:v0.8.0-rc.12
  lacks:
    memories: this release of the server does not store memories; tenant writes go to PostgreSQL
    acknowledging-instance: the server does not report which PostgreSQL instance acknowledged a write; only the pooler's clients record it
