# Compatibility with profiles that were written for an earlier version of the stack.

# Values that were added later, with the default for profiles that lack them.
since:
  qdrant.wait: true
  postgres.synchronousCommit: "on"
  postgres.smartShutdownTimeout: 0
  postgres.stopDelay: 30
  postgres.switchoverDelay: 10
  postgres.failoverDelay: 0
  postgres.leaseSeconds: 4
  postgres.leaseRenewSeconds: 3
  postgres.leaseRetrySeconds: 1
  postgres.probeSeconds: 4
  postgres.probeTimeout: 4
  postgres.livenessFailures: 3
  postgres.hungStopSeconds: 1
  postgres.walReceiverTimeout: 16s
  postgres.walRetryInterval: 1s
  postgres.walSegmentSize: 16
  postgres.recoveryPrefetch: try
  postgres.walKeepSize: 512MB
  postgres.walMinSize: 80MB
  postgres.operatorReplicas: 2
  postgres.operatorLeaseSeconds: 6
  postgres.operatorRenewSeconds: 4
  postgres.operatorCpu: "1"
  postgres.operatorCpuRequest: 100m
  backup.pluginCpu: 10m
  postgres.operatorTcpRetries: 15
  postgres.operatorDnsTimeout: 5
  postgres.standbyTcpTimeout: 5000
  postgres.tolerationSeconds: 0
  cache.tolerationSeconds: 0
  backup.retention: 2d
  backup.pluginReplicas: 2
  monitoring.databaseInterval: 5s

# Values that are no longer used, with the reason. They are skipped and reported.
gone:
  postgres.synchronousMode: CloudNativePG always uses a fixed number of synchronous standbys (synchronousNodeCount)
  postgres.synchronousModeStrict: commits always wait if no standby is available
  postgres.synchronousStandbyNames: CloudNativePG names the standbys itself
  postgres.failsafeMode: this was a Patroni setting
  postgres.ttl: this was a Patroni setting; CloudNativePG has leaseSeconds
  postgres.loopWait: this was a Patroni setting; CloudNativePG has leaseRetrySeconds
  postgres.retryTimeout: this was a Patroni setting; CloudNativePG has leaseRenewSeconds
  postgres.primaryStartTimeout: this was a Patroni setting
  postgres.primaryStopTimeout: this was a Patroni setting; CloudNativePG has stopDelay
  backup.retentionFull: Barman keeps backups by age (retention)
  backup.archiveTimeout: CloudNativePG waits for the object store as long as Barman does (ioTimeout)
  backup.queueMax: CloudNativePG never drops WAL; it stays on the primary's volume until it is archived
  cache.drainSeconds: Dragonfly's pods have no preStop hook; one would only extend the period in which a deleted primary loses writes
  cache.shutdownSeconds: the cache does not wait for its replica when it stops

# Earlier names of steady checks, which profiles use below expected.unsteady: a regular expression and its replacement.
renamedChecks:
  'api: as many replicas as the autoscaler wants': "api: replicas match the autoscaler's desired count"
  'api: only the gateway is let in': "api: the NetworkPolicy admits only the gateway"
  'backup: a full backup is there': "backup: a base backup exists"
  'monitoring: alerts are taken': "monitoring: Prometheus is connected to Alertmanager"
  'monitoring: nothing is alarming': "monitoring: no alert is firing"
  'opal: what server (\d+) publishes reaches the clients of server (\d+)': "opal: updates from server $1 reach the clients of server $2"
  'postgres: (\d+) standbys stream': "postgres: $1 standbys are streaming"
  'postgres: the operator has all instances': "postgres: the operator reports all instances ready"
