# What ours does that Qdrant's own image does otherwise.
changes:
  - patch: StatefulSet/aeterna-qdrant
    section: Qdrant Vector Database
    why: the upstream image, which writes beside its volume too
    with:
      spec:
        template:
          spec:
            containers:
              - name: qdrant
                env:
                  # Otherwise every peer reports its usage to Qdrant's makers.
                  - {name: QDRANT__TELEMETRY_DISABLED, value: "true"}
                securityContext: {readOnlyRootFilesystem: false}
                resources: {limits: {memory: 1Gi}}
