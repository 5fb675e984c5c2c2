# Patches for Qdrant's upstream image.
changes:
  - patch: StatefulSet/aeterna-qdrant
    section: Qdrant Vector Database
    why: the upstream image, which also writes outside its volume
    with:
      spec:
        template:
          spec:
            containers:
              - name: qdrant
                env:
                  # By default, every peer sends usage statistics to Qdrant's vendor.
                  - {name: QDRANT__TELEMETRY_DISABLED, value: "true"}
                securityContext: {readOnlyRootFilesystem: false}
                resources: {limits: {memory: 1Gi}}
