# Changes to the upstream manifest of CloudNativePG's operator.
changes:
  - patch: Deployment/cnpg-controller-manager
    section: PostgreSQL High Availability
    why: >-
      a single replica could fail together with the primary's node; a CPU limit of 100m slows down failovers; and, like the standbys,
      the operator waits for an unreachable node until the kernel stops retransmitting
    with:
      spec:
        replicas: ${postgres.operatorReplicas}
        template:
          spec:
            securityContext:
              sysctls: [{name: net.ipv4.tcp_retries2, value: "${postgres.operatorTcpRetries}"}]
            # The operator resolves its plugin by DNS and waits only 5 s. The default resolver timeout would use all of that if a DNS
            # replica was on the failed node.
            dnsConfig:
              options: [{name: timeout, value: "${postgres.operatorDnsTimeout}"}]
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      topologyKey: topology.kubernetes.io/zone
                      labelSelector: {matchLabels: {app.kubernetes.io/name: cloudnative-pg}}
              # Avoids database nodes, so that one node failure does not take down both the primary and the operator.
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    preference:
                      matchExpressions: [{key: workload, operator: NotIn, values: [database]}]
            tolerations:
              # The same duration as for the plugin, which must run next to the operator.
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
                resources: {requests: {cpu: "${postgres.operatorCpuRequest}"}, limits: {cpu: "${postgres.operatorCpu}"}}
