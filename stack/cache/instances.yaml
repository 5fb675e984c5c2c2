apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna-dragonfly
  namespace: aeterna
  labels:
    app: aeterna-dragonfly
data:
  redis.conf: |
    bind 0.0.0.0
    # The API cannot send a password, so access control is left to NetworkPolicies.
    protected-mode no
    dir /data

    appendonly ${cache.appendOnly}
    appendfsync ${cache.appendFsync}
    save ""
    maxmemory ${cache.maxMemory}
    # Also Dragonfly's default: a full cache rejects writes. Eviction would lose acknowledged writes without any fault.
    maxmemory-policy noeviction

    # Detects a dead peer within seconds. The default is one minute.
    repl-ping-replica-period 1
    repl-timeout ${cache.replicationTimeoutSeconds}
    # By default, Redis waits 5 s for more replicas to join the sync. There is only one.
    repl-diskless-sync-delay 0
    repl-backlog-size 16mb
    tcp-keepalive 5
    # On SIGTERM, Redis would pause writes until its replicas catch up. The substitute must not be safer than Dragonfly.
    shutdown-timeout 0
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: aeterna-dragonfly
  namespace: aeterna
  labels:
    app: aeterna-dragonfly
    app.kubernetes.io/name: dragonfly
  annotations:
    # Tells the manifest audit which pod labels the operator sets at run time.
    aeterna.chaos/labels-set-later: role
spec:
  replicas: ${cache.instances}
  serviceName: aeterna-dragonfly-headless
  # Any instance may have to start without the others.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: aeterna-dragonfly
  template:
    metadata:
      labels:
        app: aeterna-dragonfly
        app.kubernetes.io/name: dragonfly
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      securityContext:
        runAsUser: 999
        runAsGroup: 999
        runAsNonRoot: true
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
      # The operator marks a pod Ready once it has all data. Rollouts and drains wait for that before they disrupt the other pod.
      readinessGates:
        - conditionType: dragonflydb.io/replication-ready
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app: aeterna-dragonfly
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: aeterna-dragonfly
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: node-role.kubernetes.io/control-plane
                    operator: DoesNotExist
                  - key: topology.kubernetes.io/zone
                    operator: Exists
      # Like Dragonfly's operator, this one treats a primary on an unreachable node as healthy until its pod is deleted.
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${cache.tolerationSeconds}
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${cache.tolerationSeconds}
      containers:
        - name: dragonfly
          image: "${image.redis}"
          imagePullPolicy: IfNotPresent
          ports:
            - name: redis
              containerPort: 6379
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          resources:
            requests:
              cpu: 20m
              memory: 32Mi
          # Detects a started instance without waiting for the readiness probe's period.
          startupProbe:
            exec:
              command: [ready]
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 120
          # An exec probe is needed: a frozen process still accepts TCP connections, and Redis has no HTTP endpoint. The timing matches
          # Dragonfly's operator, which replaces a primary whose probe fails even if the primary still works.
          readinessProbe:
            exec:
              command: [ready]
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          livenessProbe:
            exec:
              command: [redis-cli, ping]
            initialDelaySeconds: 10
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 3
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: config
              mountPath: /etc/redis
              readOnly: true
            - name: data
              mountPath: /data
      volumes:
        - name: config
          configMap:
            name: aeterna-dragonfly
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app: aeterna-dragonfly
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: ${cache.storage}
---
# The same PodDisruptionBudget that Dragonfly's operator creates.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aeterna-dragonfly
  namespace: aeterna
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: aeterna-dragonfly
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-dragonfly
  namespace: aeterna
  labels:
    app: aeterna-dragonfly
spec:
  type: NodePort
  # Cluster: external clients connect through the control plane node, which runs no instance.
  externalTrafficPolicy: Cluster
  # Only the label that the operator sets selects the primary.
  selector:
    app: aeterna-dragonfly
    role: master
  ports:
    - name: redis
      port: 6379
      targetPort: redis
      nodePort: 30379
---
# Gives the instances stable host names.
apiVersion: v1
kind: Service
metadata:
  name: aeterna-dragonfly-headless
  namespace: aeterna
  labels:
    app: aeterna-dragonfly
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: aeterna-dragonfly
  ports:
    - name: redis
      port: 6379
