apiVersion: v1
kind: ConfigMap
metadata:
  name: nats-sync
data:
  SYNC_INTERVAL: always
