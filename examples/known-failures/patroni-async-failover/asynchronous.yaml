apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  settings.yml: |
    bootstrap:
      dcs:
        synchronous_mode: false
