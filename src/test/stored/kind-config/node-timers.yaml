# How fast Kubernetes notices that a node is gone. Choose with --timers (or -Dchaos.timers); tuned unless told otherwise.
#
# A node that falls silent stays in the Services until its lease is older than node-monitor-grace-period; that, not any
# database's election, decides how long clients are sent to it.

stock:
  # Kubernetes' own defaults (1.34): lease renewed every 10 s, NotReady after 50 s, pods evicted 300 s later.
  # A silent node was measured NotReady after 47 s: the page's 30 s are out of reach.
  controllerManager: {}
  apiServer: {}
  kubelet: {}

tuned:
  # Silent node NotReady within about 12 s, which leaves the rest of 30 s to elections and reconnects.
  controllerManager:
    node-monitor-period: 1s            # how often leases are looked at
    node-monitor-grace-period: 10s     # three missed renewals and a little: one lost packet must not evict a node
  apiServer:
    # Replacement pods elsewhere: evicted 20 s after NotReady instead of 300 s, unless a pod says otherwise.
    default-not-ready-toleration-seconds: 20
    default-unreachable-toleration-seconds: 20
  kubelet:
    nodeLeaseDurationSeconds: 12       # the kubelet renews at a quarter of it: every 3 s
    nodeStatusUpdateFrequency: 4s      # conditions are computed and compared every 4 s
