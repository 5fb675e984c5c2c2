# Values for Aeterna's chart that follow its HA requirements: three replicas in three zones, of which two stay available.
aeterna:
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 10}
  pdb: {enabled: true, minAvailable: 2}
  resources:
    requests: {cpu: 500m, memory: 512Mi}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      # Without this, a failed or drained zone counts as empty, and no replacement pod can be scheduled.
      nodeTaintsPolicy: Honor
      matchLabelKeys: [pod-template-hash]
      labelSelector:
        matchLabels: {app.kubernetes.io/name: aeterna}
