apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  settings.yml: |
    bootstrap:
      dcs:
        synchronous_mode: true
        synchronous_mode_strict: true
