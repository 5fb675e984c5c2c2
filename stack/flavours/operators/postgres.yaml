# In what CloudNativePG's operator is deployed otherwise than its own manifest says.
changes:
  - patch: Deployment/cnpg-controller-manager
    section: PostgreSQL High Availability
    why: >-
      alone, it may be on the very node that is lost with the primary; with a tenth of a processor it is slow when it counts; and for an
      answer from a machine that is gone it waits as long as the kernel goes on sending the question, as standbys do
    with:
      spec:
        replicas: ${postgres.operatorReplicas}
        template:
          spec:
            securityContext:
              sysctls: [{name: net.ipv4.tcp_retries2, value: "${postgres.operatorTcpRetries}"}]
            # It looks its plugin up by name, and a lost node may have had a name server: the resolver's own 5 s are all that it waits.
            dnsConfig:
              options: [{name: timeout, value: "${postgres.operatorDnsTimeout}"}]
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      topologyKey: topology.kubernetes.io/zone
                      labelSelector: {matchLabels: {app.kubernetes.io/name: cloudnative-pg}}
              # A node for databases shall not take the operator along that replaces its primary.
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    preference:
                      matchExpressions: [{key: workload, operator: NotIn, values: [database]}]
            tolerations:
              # As long as the plugin's, which must be beside it.
              - key: node.kubernetes.io/not-ready
                operator: Exists
                effect: NoExecute
                tolerationSeconds: ${stateless.evictAfterSeconds}
              - key: node.kubernetes.io/unreachable
                operator: Exists
                effect: NoExecute
                tolerationSeconds: ${stateless.evictAfterSeconds}
            containers:
              - name: manager
                args:
                  - controller
                  - --leader-elect
                  - --leader-lease-duration=${postgres.operatorLeaseSeconds}
                  - --leader-renew-deadline=${postgres.operatorRenewSeconds}
                  - --max-concurrent-reconciles=10
                  - --config-map-name=cnpg-controller-manager-config
                  - --secret-name=cnpg-controller-manager-config
                  - --webhook-port=9443
                env:
                  - {name: STANDBY_TCP_USER_TIMEOUT, value: "${postgres.standbyTcpTimeout}"}
                resources: {limits: {cpu: "${postgres.operatorCpu}"}}
