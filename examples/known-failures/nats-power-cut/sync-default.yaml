apiVersion: v1
kind: ConfigMap
metadata:
  name: nats-sync
data:
  SYNC_INTERVAL: '"2m"' # NATS' default. Without the inner quotes, NATS reads 2m as two million.
