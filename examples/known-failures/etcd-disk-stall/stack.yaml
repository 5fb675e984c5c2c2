# etcd 3.4.23. BROKEN: a leader whose disk stalled revokes a lease that is still being renewed.
stack: etcd-3-4
namespace: etcd
deploy: [cluster.yaml, etcd-3.4.yaml, lease-holder.yaml, leader-reporter.yaml]
clients:
  leased-keys:
    image: busybox:1.37.0
    command: [sh, /chaos/client.sh]
    files: client.sh
    service: etcd:2379
    rate: 5
    deadline: 5s
leaders:
  etcd: {lease: etcd-leader}
promises:
  recoveryTime: 30s
  redundancyTime: 1m
  noDataLoss: leased-keys
observation:
  errorBudget: 2%  # one request in a window of 10 s
  timeout: 2m
experiments:
  leader-disk-stalls:
    fault: {stall-disk: {leader: etcd, path: /data}, duration: 30s}
