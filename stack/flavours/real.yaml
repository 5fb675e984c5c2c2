# The upstream software, component by component: which images, what else has to be applied first, and what it cannot do that scenarios
# may ask for. A component runs these images when all of them are in the local engine or can be pulled, or when told to
# (--flavour postgres=real); --image postgres=... takes another image. Else its images are built here: under `built` from upstream's own source,
# so that only where they come from differs; without it ours take the component's place, and where that needs other manifests,
# upstream's are in real/<component>/ (in place of those of stack/<component>/), and real/<component>.yaml changes what is shared.
postgres:
  images:
    postgres: ghcr.io/cloudnative-pg/postgresql:18.7-minimal-trixie         # without Barman, which the backup plugin brings
    postgres-operator: ghcr.io/cloudnative-pg/cloudnative-pg:1.30.2
  # Recipes in images/, by the same names.
  built: {postgres: postgresql, postgres-operator: cloudnative-pg}
  # Another URL or a file: --operator postgres=...
  operator: https://raw.githubusercontent.com/cloudnative-pg/cloudnative-pg/v1.30.2/releases/cnpg-1.30.2.yaml

pooler:
  images:
    pooler: ghcr.io/cloudnative-pg/pgbouncer:1.26.1
  built: {pooler: pgbouncer}

# The Barman Cloud plugin; the object store is any S3.
backup:
  images:
    backup: ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.15.0      # beside each PostgreSQL
    backup-operator: ghcr.io/cloudnative-pg/plugin-barman-cloud:v0.15.0
  built: {backup: barman-cloud, backup-operator: barman-cloud}
  # Only the definition of its ObjectStore; the rest is in stack/backup/plugin.yaml.
  operator: >-
    https://raw.githubusercontent.com/cloudnative-pg/plugin-barman-cloud/v0.15.0/config/crd/bases/barmancloud.cnpg.io_objectstores.yaml

qdrant:
  images:
    qdrant: docker.io/qdrant/qdrant:v1.19.0-unprivileged                    # the same, as user 1000

cache:
  images:
    cache: docker.dragonflydb.io/dragonflydb/dragonfly:v1.40.1
    cache-operator: docker.dragonflydb.io/dragonflydb/operator:v1.6.1
  operator: https://raw.githubusercontent.com/dragonflydb/dragonfly-operator/v1.6.1/manifests/dragonfly-operator.yaml

opal:
  images:
    opal: docker.io/permitio/opal-server:0.9.9

api:
  # Only with --flavour api=real: neither --images auto nor --images real chooses it.
  onlyWhenAsked: a third of the scenarios write memories, which it does not keep
  images:
    api: ghcr.io/kikokikok/aeterna:v0.8.0-rc.12
  lacks:
    memories: at this release the server keeps no memories; writes of tenants go to PostgreSQL
    acknowledging-instance: the server does not say which instance of PostgreSQL acknowledged; only the pooler's clients can tell
