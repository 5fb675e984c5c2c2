# kill-pod-abruptly[store] must be BROKEN by noDataLoss alone.
stack: lossy-keystore
deploy: {manifests: store.yaml}
clients:
  orders:
    image: busybox:1.37.0
    command: [sh, /chaos/client.sh]
    files: ../../../../examples/container-client/client.sh
    service: store:7000
    deadline: 1s
load:
  readers:
    image: busybox:1.37.0
    command: while true; do echo "count any" | timeout 1 nc store 7000; sleep 0.2; done
checks:
  no-empty-records:
    image: busybox:1.37.0
    command: echo verify | timeout 5 nc "$CHAOS_HOST" "$CHAOS_PORT" | grep -x intact
    service: store:7000
  scraped:
    promql: min(up{job=~"prom.+"}) + 0
    service: prometheus
    atLeast: 1
    every: 2s
promises:
  recoveryTime: 30s
  redundancyTime: 2m
  noDataLoss: orders
