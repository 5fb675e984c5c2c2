# How quickly Kubernetes detects a failed node. Select a set with --timers (or -Dchaos.timers). The default is stock.
#
# Pods on an unreachable node stay in Service endpoints until the node's lease is older than node-monitor-grace-period. That period, not
# a database's leader election, determines how long clients are routed to the node.

stock:
  # Kubernetes 1.34 defaults: the lease is renewed every 10 s, the node is NotReady after 50 s, and pods are evicted 300 s later. The
  # measured detection time is 47 s, so the 30 s recovery time in Aeterna's HA requirements cannot be met.
  controllerManager: {}
  apiServer: {}
  kubelet: {}

tuned:
  # An unreachable node is NotReady within about 12 s. That leaves the rest of the 30 s for elections and reconnects.
  controllerManager:
    node-monitor-period: 1s            # how often node leases are checked
    node-monitor-grace-period: 10s     # just over three missed renewals, so that one lost packet does not cause evictions
    # The nodes of a zone fail together, but by default eviction starts on only one node every 10 s, which delays failovers.
    node-eviction-rate: 10             # nodes per second
  apiServer:
    # Pods are evicted 20 s after NotReady instead of 300 s, unless they set their own tolerations.
    default-not-ready-toleration-seconds: 20
    default-unreachable-toleration-seconds: 20
  kubelet:
    nodeLeaseDurationSeconds: 12       # the kubelet renews the lease after a quarter of this time: every 3 s
    nodeStatusUpdateFrequency: 4s      # conditions are computed and compared every 4 s
