# The operator makes pods aeterna-postgres-1 … -3 (bare, owned by this object), Services aeterna-postgres-rw, -ro and -r, and two budgets.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: aeterna-postgres
  namespace: aeterna
  labels:
    cnpg.io/cluster: aeterna-postgres
  annotations:
    # The operator's own liveness probe looks at the network alone: of a PostgreSQL that hangs it says that all is well, while the manager
    # beside it renews the primary's lease for ever, and no standby may take over. This one asks PostgreSQL.
    cnpg.io/podPatch: '[{"op": "replace", "path": "/spec/containers/0/livenessProbe/httpGet/path", "value": "/startupz"}]'
spec:
  instances: ${postgres.instances}
  imageName: "${image.real.postgres}"
  imagePullPolicy: IfNotPresent
  primaryUpdateStrategy: unsupervised
  # A primary that is stopped does not wait for its clients to leave: the operator's own 180 s would be the whole outage.
  smartShutdownTimeout: ${postgres.smartShutdownTimeout}
  stopDelay: ${postgres.stopDelay}
  switchoverDelay: ${postgres.switchoverDelay}
  failoverDelay: ${postgres.failoverDelay}
  # Who is promoted waits for the lease of the primary before it.
  primaryLease:
    leaseDurationSeconds: ${postgres.leaseSeconds}
    renewDeadlineSeconds: ${postgres.leaseRenewSeconds}
    retryPeriodSeconds: ${postgres.leaseRetrySeconds}
  probes:
    startup:
      periodSeconds: ${postgres.probeSeconds}
    readiness:
      periodSeconds: ${postgres.probeSeconds}
      timeoutSeconds: ${postgres.probeTimeout}
      failureThreshold: 3
    liveness:
      periodSeconds: ${postgres.probeSeconds}
      timeoutSeconds: ${postgres.probeTimeout}
      failureThreshold: ${postgres.livenessFailures}
      terminationGracePeriodSeconds: ${postgres.hungStopSeconds}
  # WAL and base backups: stack/backup/archive.yaml.
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters:
        barmanObjectName: aeterna-backups
  # The resident Barman, under /projected. The plugin gives its sidecar every mount of the PostgreSQL container.
  projectedVolumeTemplate:
    sources:
      - configMap:
          name: aeterna-barman-resident
          items:
            - {key: client.py, path: barman/barman-cloud-wal-archive, mode: 365}   # 0555
            - {key: client.py, path: barman/barman-cloud-wal-restore, mode: 365}
            - {key: server.py, path: barman/server.py}
  postgresql:
    synchronous:
      method: any
      number: ${postgres.synchronousNodeCount}
      # With no standby left, wait instead of acknowledging what one disk alone holds; and promote nobody who may lack it.
      dataDurability: required
      failoverQuorum: true
    parameters:
      max_connections: "${postgres.maxConnections}"
      synchronous_commit: "${postgres.synchronousCommit}"
      archive_timeout: ${backup.switchEvery}s
      wal_sender_timeout: 5s
      wal_receiver_timeout: ${postgres.walReceiverTimeout}
      wal_keep_size: ${postgres.walKeepSize}
      min_wal_size: ${postgres.walMinSize}
      wal_retrieve_retry_interval: ${postgres.walRetryInterval}
      recovery_prefetch: "${postgres.recoveryPrefetch}"
      tcp_keepalives_idle: "5"
      tcp_keepalives_interval: "1"
      tcp_keepalives_count: "3"
      tcp_user_timeout: "5000"
      client_connection_check_interval: 2s
      track_wal_io_timing: "on"          # tells a throttled disk (metrics.yaml)
  monitoring:
    disableDefaultQueries: true
    # Less than Prometheus' interval. An instance answers with what it remembers for 30 s otherwise: a former primary would still seem one.
    metricsQueriesTTL: 1s
    customQueriesConfigMap:
      - name: aeterna-postgres-metrics
        key: queries
  bootstrap:
    initdb:
      database: aeterna
      owner: aeterna
      secret:
        name: aeterna-postgres-app
      dataChecksums: true
      encoding: UTF8
      walSegmentSize: ${postgres.walSegmentSize}
  storage:
    size: ${postgres.storage}
  resources:
    requests:
      cpu: 200m
      memory: 192Mi
  affinity:
    enablePodAntiAffinity: true
    podAntiAffinityType: required
    topologyKey: kubernetes.io/hostname
    # The node that takes the primary along shall not take the operator that replaces it, nor its plugin.
    additionalPodAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            namespaces: [cnpg-system]
            labelSelector:
              matchLabels:
                app.kubernetes.io/name: cloudnative-pg
    tolerations:
      - key: node.kubernetes.io/not-ready
        operator: Exists
        effect: NoExecute
        tolerationSeconds: ${postgres.tolerationSeconds}
      - key: node.kubernetes.io/unreachable
        operator: Exists
        effect: NoExecute
        tolerationSeconds: ${postgres.tolerationSeconds}
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          preference:
            matchExpressions: [{key: workload, operator: In, values: [database]}]
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - key: node-role.kubernetes.io/control-plane
                operator: DoesNotExist
              - key: topology.kubernetes.io/zone
                operator: Exists
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      # The operator's jobs that copy the primary's data carry this label, and cnpg.io/podRole they do not: by that one, an instance would
      # be spread without regard to its own volume, and stay Pending now and then.
      labelSelector:
        matchLabels:
          cnpg.io/cluster: aeterna-postgres
          app.kubernetes.io/component: database
---
# The ways in from the machine; the operator's own Services have no node ports.
apiVersion: v1
kind: Service
metadata:
  name: aeterna-postgres-entrance
  namespace: aeterna
  labels:
    cnpg.io/cluster: aeterna-postgres
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  selector:
    cnpg.io/cluster: aeterna-postgres
    cnpg.io/instanceRole: primary
  ports:
    - name: postgresql
      port: 5432
      targetPort: 5432
      nodePort: 30433
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-postgres-entrance-ro
  namespace: aeterna
  labels:
    cnpg.io/cluster: aeterna-postgres
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  selector:
    cnpg.io/cluster: aeterna-postgres
    cnpg.io/instanceRole: replica
  ports:
    - name: postgresql
      port: 5432
      targetPort: 5432
      nodePort: 30434
