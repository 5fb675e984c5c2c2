# Changes to the upstream manifest of Dragonfly's operator.
changes:
  - patch: Deployment/dragonfly-operator-controller-manager
    section: Dragonfly Cache
    why: a single replica could fail together with the primary's node
    with:
      spec:
        replicas: 2
        template:
          spec:
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      topologyKey: topology.kubernetes.io/zone
                      labelSelector: {matchLabels: {control-plane: controller-manager}}
