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
    # The API cannot send a password; who may connect is the network policy's business.
    protected-mode no
    dir /data

    appendonly ${cache.appendOnly}
    appendfsync ${cache.appendFsync}
    save ""
    maxmemory ${cache.maxMemory}
    # Dragonfly's default as well: a full cache refuses writes. One that evicts would lose acknowledged writes without any fault.
    maxmemory-policy noeviction

    # A dead peer is noticed in seconds; the default is a minute.
    repl-ping-replica-period 1
    repl-timeout ${cache.replicationTimeoutSeconds}
    # The default waits 5 s for more replicas to copy at the same time: there are none.
    repl-diskless-sync-delay 0
    repl-backlog-size 16mb
    tcp-keepalive 5
    # Redis would hold writes back at SIGTERM until its replicas have everything. The stand-in must not be safer than Dragonfly.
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
    # For the audit of manifests: what the operator says of its pods.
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
      # A pod is Ready when it has all data, by the operator's word: an update, a drain or a budget goes on to the other one only then.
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
      # The operator takes a primary on a silent node for a healthy one, as Dragonfly's does, and fails over only when its pod is deleted.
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
          # Finds a new instance ready without waiting for the readiness probe's period.
          startupProbe:
            exec:
              command: [ready]
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 120
          # A frozen process still accepts connections and Redis speaks no HTTP, so it takes an exec probe. The timers are those of
          # Dragonfly's operator, which replaces a primary whose probe fails, whether it works or not.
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
# As Dragonfly's operator makes it.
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
  # Cluster: no instance runs on the control-plane node, where clients from outside enter.
  externalTrafficPolicy: Cluster
  # The operator's label, and nothing else, decides who is behind it.
  selector:
    app: aeterna-dragonfly
    role: master
  ports:
    - name: redis
      port: 6379
      targetPort: redis
      nodePort: 30379
---
# Gives the instances their host names.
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
