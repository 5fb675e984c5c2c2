# Like `recommended`, but with CloudNativePG's default timers and probes, and its operator deployed unchanged. It reproduces the
# findings in docs/aeterna/findings.md.
basedOn: recommended
testbed: {timers: tuned}

postgres:
  smartShutdownTimeout: 180
  stopDelay: 1800
  switchoverDelay: 3600
  failoverDelay: 0
  leaseSeconds: 15
  leaseRenewSeconds: 10
  leaseRetrySeconds: 2
  probeSeconds: 10
  probeTimeout: 5
  livenessFailures: 3
  hungStopSeconds: 1800
  walReceiverTimeout: 5s
  walRetryInterval: 5s
  walSegmentSize: 16
  recoveryPrefetch: try
  walKeepSize: 512MB
  walMinSize: 80MB
  operatorReplicas: 1
  operatorLeaseSeconds: 15
  operatorRenewSeconds: 10
  operatorCpu: 100m
  operatorCpuRequest: 100m
  operatorTcpRetries: 15
  operatorDnsTimeout: 5
  standbyTcpTimeout: 5000
  tolerationSeconds: 300

changes:
  - patch: Cluster/aeterna-postgres
    section: PostgreSQL High Availability
    why: the operator's default liveness probe and environment, and no volume for the resident Barman
    with:
      metadata: {annotations: {cnpg.io/podPatch: null}}
      spec: {projectedVolumeTemplate: null, env: null}
  - patch: ObjectStore/aeterna-backups
    section: PostgreSQL High Availability
    why: the plugin as shipped, which starts Barman for every WAL file
    with:
      spec:
        instanceSidecarConfiguration:
          env:
            - {name: PATH, $patch: delete}
            - {name: GOGC, $patch: delete}
            - {name: GOMAXPROCS, $patch: delete}
          resources: {requests: {memory: 64Mi}}
  - remove: ConfigMap/aeterna-barman-resident
    section: PostgreSQL High Availability
    why: the plugin as shipped has no resident Barman

expected:
  zone-loss:
    aeterna-postgres:
      2 zones: "one zone has two of the three instances, and the remaining instance cannot acknowledge writes alone"
    aeterna-qdrant:
      2 zones: "one zone has two of the three voters; a quorum needs three zones to survive a zone outage"
