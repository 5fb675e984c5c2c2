aeterna:
  replicaCount: 3
  autoscaling:
    minReplicas: 3
    maxReplicas: 10
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {app.kubernetes.io/name: aeterna}}
