# A replica that has lost its primary for repl-timeout answers with an error.
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache
data:
  SERVE_STALE_DATA: "no"
