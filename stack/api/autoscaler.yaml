# The HorizontalPodAutoscaler owns the replica count. The Deployment omits it, because every apply would otherwise reset it.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: aeterna
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna
    app.kubernetes.io/instance: aeterna
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: aeterna
  minReplicas: ${api.minReplicas}
  maxReplicas: ${api.maxReplicas}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: ${api.targetCpu}
    - type: Resource
      resource:
        name: memory
        target:
          type: Utilization
          averageUtilization: ${api.targetMemory}
  behavior:
    scaleDown:
      stabilizationWindowSeconds: ${api.scaleDownAfterSeconds}
