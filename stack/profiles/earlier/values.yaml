# What profiles mean that were written for an earlier version of the stack.

# Values that they do not have: what holds then.
since:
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
  postgres.operatorTcpRetries: 15
  postgres.operatorDnsTimeout: 5
  postgres.standbyTcpTimeout: 5000
  postgres.tolerationSeconds: 0
  cache.tolerationSeconds: 0
  backup.retention: 2d
  backup.pluginReplicas: 2
  monitoring.databaseInterval: 5s

# Values that nothing reads any more, and why: they are passed over.
gone:
  postgres.synchronousMode: CloudNativePG is always told how many standbys a commit waits for (synchronousNodeCount)
  postgres.synchronousModeStrict: with no standby left, commits always wait
  postgres.synchronousStandbyNames: CloudNativePG names the standbys itself
  postgres.failsafeMode: it was Patroni's
  postgres.ttl: it was Patroni's; CloudNativePG has leaseSeconds
  postgres.loopWait: it was Patroni's; CloudNativePG has leaseRetrySeconds
  postgres.retryTimeout: it was Patroni's; CloudNativePG has leaseRenewSeconds
  postgres.primaryStartTimeout: it was Patroni's
  postgres.primaryStopTimeout: it was Patroni's; CloudNativePG has stopDelay
  backup.retentionFull: Barman keeps backups by their age (retention)
  backup.archiveTimeout: CloudNativePG waits for the object store as long as Barman does (ioTimeout)
  backup.queueMax: CloudNativePG gives up no WAL; what the object store does not take stays on the primary's volume
  cache.drainSeconds: Dragonfly's pods have no preStop hook; it would only lengthen the time in which a deleted primary loses writes
  cache.shutdownSeconds: the cache does not wait for its replica when it stops
