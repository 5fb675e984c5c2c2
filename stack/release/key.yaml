# Added only if the chart generates no valid encryption key. The Secret is in stack/flavours/real/api.yaml.
kms:
  local: {generate: false, existingSecret: aeterna-testbed-key, secretKey: kms-local-key}
