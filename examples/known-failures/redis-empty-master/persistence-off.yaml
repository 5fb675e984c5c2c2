apiVersion: v1
kind: ConfigMap
metadata:
  name: persistence
data:
  persistence.conf: |
    save ""
    appendonly no
