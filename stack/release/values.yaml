# These values connect Aeterna's chart to the testbed. They take precedence over the files that --values names.
deploymentMode: local
postgresql:
  host: aeterna-postgres-pooler-rw
  port: 5432
  database: aeterna
  username: aeterna
  existingSecret: aeterna-postgres-app
  passwordKey: password
  sslMode: prefer
redis: {host: aeterna-dragonfly, port: 6379, existingSecret: "", tls: false}
vectorStore: {type: qdrant, host: aeterna-qdrant, port: 6333, existingSecret: ""}
kms: {provider: local}
adminBootstrap: {email: chaos@aeterna.invalid}

# The gateway and the faults find the Service and the pods by these names.
aeterna:
  nameOverride: ""
  fullnameOverride: aeterna
  service: {type: ClusterIP, port: 8080, metricsPort: 9090}
  ingress: {enabled: false}
  image: {pullPolicy: IfNotPresent}

# The clients identify themselves with request headers.
okta: {enabled: false}
pluginAuth: {enabled: false}
k8sAuth: {enabled: false}

# The testbed has its own OPAL servers, NetworkPolicy, backups and Prometheus.
opal: {enabled: false}
networkPolicy: {enabled: false}
backup: {enabled: false}
observability: {serviceMonitor: {enabled: false}}
