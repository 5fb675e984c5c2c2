# The operator creates the StatefulSet and Service aeterna-dragonfly and a PodDisruptionBudget. It also sets the label `role`, by which
# the Service selects the primary.
apiVersion: dragonflydb.io/v1alpha1
kind: Dragonfly
metadata:
  name: aeterna-dragonfly
  namespace: aeterna
  labels:
    app.kubernetes.io/name: dragonfly
spec:
  replicas: ${cache.instances}
  image: "${image.real.cache}"
  imagePullPolicy: IfNotPresent          # the operator's default is Always, which needs the registry at every start
  # The operator's NetworkPolicy allows only pods in this namespace, but external clients connect through the control plane node.
  networkPolicyEnabled: false
  # Drains and rollouts wait until a replica has all data before they disrupt the other pod.
  enableReplicationReadinessGate: true
  args:
    - --maxmemory=512mb                  # Dragonfly needs at least 256 MB per thread to start
    - --proactor_threads=2
    - --dbfilename=dump                  # the default name has a timestamp, and old snapshots are never deleted
  resources:
    requests:
      cpu: 20m
      memory: 64Mi
  snapshot:
    cron: "* * * * *"                    # Dragonfly has no write log; one snapshot per minute is the highest frequency
    persistentVolumeClaimSpec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: ${cache.storage}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      labelSelector:
        matchLabels:
          app: aeterna-dragonfly
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - key: node-role.kubernetes.io/control-plane
                operator: DoesNotExist
              - key: topology.kubernetes.io/zone
                operator: Exists
  # The operator treats a primary on an unreachable node as healthy until its pod is deleted.
  tolerations:
    - key: node.kubernetes.io/not-ready
      operator: Exists
      effect: NoExecute
      tolerationSeconds: ${cache.tolerationSeconds}
    - key: node.kubernetes.io/unreachable
      operator: Exists
      effect: NoExecute
      tolerationSeconds: ${cache.tolerationSeconds}
---
# The endpoint for clients on the host. The operator's Service has no NodePort.
apiVersion: v1
kind: Service
metadata:
  name: aeterna-dragonfly-entrance
  namespace: aeterna
  labels:
    app: aeterna-dragonfly
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  selector:
    app: aeterna-dragonfly
    role: master
  ports:
    - name: redis
      port: 6379
      targetPort: 6379
      nodePort: 30379
