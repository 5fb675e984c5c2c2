# The operator creates the pods aeterna-postgres-1 … -3 (owned directly by this object), the Services aeterna-postgres-rw, -ro and -r,
# and two PodDisruptionBudgets.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: aeterna-postgres
  namespace: aeterna
  labels:
    cnpg.io/cluster: aeterna-postgres
  annotations:
    # The default liveness probe checks only the network, so it succeeds while PostgreSQL hangs. The instance manager then keeps
    # renewing the primary's lease, and no standby is promoted. This probe queries PostgreSQL.
    # A WAL receiver connects without a timeout. If the primary's node fails after it has accepted the connection, only TCP keepalive
    # ends the wait, by default after two hours. With these sysctls, it ends before a new primary needs the standby.
    cnpg.io/podPatch: >-
      [{"op": "replace", "path": "/spec/containers/0/livenessProbe/httpGet/path", "value": "/startupz"},
      {"op": "add", "path": "/spec/securityContext/sysctls", "value": [{"name": "net.ipv4.tcp_keepalive_time", "value": "8"},
      {"name": "net.ipv4.tcp_keepalive_intvl", "value": "1"}, {"name": "net.ipv4.tcp_keepalive_probes", "value": "3"}]}]
spec:
  instances: ${postgres.instances}
  imageName: "${image.real.postgres}"
  imagePullPolicy: IfNotPresent
  primaryUpdateStrategy: unsupervised
  # A stopping primary does not wait for clients to disconnect. The default of 180 s would extend the outage by that time.
  smartShutdownTimeout: ${postgres.smartShutdownTimeout}
  stopDelay: ${postgres.stopDelay}
  switchoverDelay: ${postgres.switchoverDelay}
  failoverDelay: ${postgres.failoverDelay}
  # A standby is promoted only after the previous primary's lease has expired or been released.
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
      # Without a standby, commits wait instead of being acknowledged from a single disk. A standby that may lack commits is never
      # promoted.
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
      track_wal_io_timing: "on"          # detects a throttled disk (metrics.yaml)
  monitoring:
    disableDefaultQueries: true
    # Shorter than the scrape interval. With the default cache of 30 s, a former primary would still report itself as the primary.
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
  # Each archive query starts the instance manager's program again, and a failover waits for about ten queries. These settings of the Go
  # runtime shorten that start. They do not affect PostgreSQL.
  env:
    - {name: GOGC, value: "400"}
    - {name: GOMAXPROCS, value: "1"}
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
    # One node failure must not take down both the primary and the operator or its plugin.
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
      # The operator's Jobs that clone the primary have this label, but not cnpg.io/podRole. With that label as the selector, volumes
      # would be placed without regard to the spread, and an instance would sometimes stay Pending.
      labelSelector:
        matchLabels:
          cnpg.io/cluster: aeterna-postgres
          app.kubernetes.io/component: database
---
# Endpoints for clients on the host. The operator's Services have no NodePorts.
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
