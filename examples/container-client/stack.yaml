stack: keystore
deploy: {manifests: store.yaml}
clients:
  orders:
    image: busybox:1.37.0
    command: [sh, /chaos/client.sh]
    files: client.sh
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
promises:
  recoveryTime: 30s
  redundancyTime: 2m
  noDataLoss: orders
