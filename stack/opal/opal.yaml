# Python loads this module at startup. It changes three behaviours for which OPAL has no settings.
# 1. The driver waits 60 s for a database that does not respond. After the primary's node fails, the Service still routes to it for a
# while, so the servers would exchange no updates for a minute.
# 2. A listening connection sends nothing, so it cannot detect a hung primary whose kernel still acknowledges TCP keepalives.
# 3. The pool opens ten connections at once. After a failover, those logins take CPU time from the new primary.
apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna-opal-server
  namespace: aeterna
data:
  sitecustomize.py: |
    import asyncio
    import functools
    import asyncpg

    TIMEOUT = 3  # s

    class Listening(asyncpg.Connection):
        watcher = None

        async def add_listener(self, channel, callback):
            await super().add_listener(channel, callback)
            # The pool reuses connections, so this one may already have a watcher.
            if self.watcher is None or self.watcher.done():
                self.watcher = asyncio.create_task(self.watch())

        async def watch(self):
            while self._listeners:
                try:
                    await self.execute("select 1", timeout=TIMEOUT)
                except asyncpg.InterfaceError:
                    pass  # the connection is busy, and that operation has its own timeout
                except Exception:
                    self.terminate()
                await asyncio.sleep(TIMEOUT)

    asyncpg.create_pool = functools.partial(
        asyncpg.create_pool, connection_class=Listening, min_size=1, timeout=TIMEOUT, command_timeout=TIMEOUT)
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: aeterna-opal-server
  namespace: aeterna
  labels:
    app.kubernetes.io/name: ${opal.name}
    app.kubernetes.io/instance: aeterna
    app.kubernetes.io/component: opal-server
spec:
  replicas: ${opal.replicas}
  serviceName: aeterna-opal-server-headless
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: ${opal.name}
      app.kubernetes.io/instance: aeterna
  template:
    metadata:
      labels:
        app.kubernetes.io/name: ${opal.name}
        app.kubernetes.io/instance: aeterna
        app.kubernetes.io/component: opal-server
    spec:
      terminationGracePeriodSeconds: 20
      automountServiceAccountToken: false
      securityContext:
        runAsUser: 1000
        runAsGroup: 1000
        runAsNonRoot: true
      # Honor: a failed zone must not count as an empty domain, or the last pod could not be scheduled.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: ${opal.name}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: ${opal.name}
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: node-role.kubernetes.io/control-plane
                    operator: DoesNotExist
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${stateless.evictAfterSeconds}
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${stateless.evictAfterSeconds}
      dnsConfig:
        options:
          - name: timeout
            value: "1"
          - name: attempts
            value: "5"
      containers:
        - name: opal-server
          image: "${image.opal}"
          imagePullPolicy: IfNotPresent
          ports:
            - name: http
              containerPort: 7002
          env:
            - name: PG_DATABASE
              valueFrom:
                secretKeyRef:
                  name: aeterna-postgres-app
                  key: dbname
            - name: PG_USERNAME
              valueFrom:
                secretKeyRef:
                  name: aeterna-postgres-app
                  key: username
            - name: PG_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: aeterna-postgres-app
                  key: password
            # Bypasses the pooler, because LISTEN needs a dedicated session. TCP keepalives close the session if the primary becomes
            # unreachable. Otherwise the server would silently miss updates.
            - name: OPAL_BROADCAST_URI
              value: "postgres://$(PG_USERNAME):$(PG_PASSWORD)@aeterna-postgres-rw:5432/$(PG_DATABASE)?keepalives_idle=${opal.keepaliveIdle}&keepalives_interval=${opal.keepaliveInterval}&keepalives_count=${opal.keepaliveCount}"
            - name: PYTHONPATH
              value: /etc/opal
            - name: OPAL_BROADCAST_RECONNECT_BACKOFF_MAX_SECONDS
              value: "${opal.reconnectBackoffMax}"
            - name: OPAL_BROADCAST_RESYNC_SETTLE_SECONDS
              value: "${opal.resyncSettle}"
            # By default, updates published while the broadcast channel is down are acknowledged and dropped, unless clients refetch
            # them anyway.
            - name: OPAL_BROADCAST_FREEZE_ON_DISCONNECT
              value: "false"
            # Policies are part of the API's image. OPAL distributes only data updates.
            - name: OPAL_REPO_WATCHER_ENABLED
              value: "false"
            - name: OPAL_DATA_CONFIG_SOURCES
              value: '{"config":{"entries":[]}}'
            # There is no Datadog agent, and each metric that cannot be sent is logged.
            - name: DD_DOGSTATSD_DISABLE
              value: "true"
            - name: OPAL_LOG_COLORIZE
              value: "false"
            - name: OPAL_LOG_LEVEL
              value: WARNING
          resources:
            requests:
              cpu: 100m   # an idle server uses up to a third of this; during a failover, clients wait if it gets less
              memory: 128Mi
            limits:
              memory: 384Mi
          # Importing OPAL's packages takes several seconds of CPU time.
          startupProbe:
            httpGet:
              path: /healthcheck
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          # Fails if clients are connected but nothing reads the broadcast channel. Succeeds during a reconnect.
          readinessProbe:
            httpGet:
              path: /healthcheck
              port: http
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /healthcheck
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          lifecycle:
            preStop:
              sleep:
                seconds: ${opal.drainSeconds}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: startup
              mountPath: /etc/opal
              readOnly: true
            - name: remembered
              mountPath: /etc/remembered
              readOnly: true
      volumes:
        # Never read. It keeps the Secret in the kubelet's cache, as in stack/api/api.yaml.
        - name: remembered
          secret:
            secretName: aeterna-postgres-app
        - name: startup
          configMap:
            name: aeterna-opal-server
        # The workers of one server elect a leader with a lock file in this directory.
        - name: tmp
          emptyDir: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aeterna-opal-server
  namespace: aeterna
spec:
  minAvailable: ${opal.minAvailable}
  selector:
    matchLabels:
      app.kubernetes.io/name: ${opal.name}
      app.kubernetes.io/instance: aeterna
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-opal-server
  namespace: aeterna
  labels:
    app.kubernetes.io/name: ${opal.name}
spec:
  type: NodePort
  # Cluster: external clients connect through the control plane node, which runs no server.
  externalTrafficPolicy: Cluster
  selector:
    app.kubernetes.io/name: ${opal.name}
    app.kubernetes.io/instance: aeterna
  ports:
    - name: http
      port: 7002
      targetPort: http
      nodePort: 30702
---
# One Service per server, to check that an update sent to one server reaches the clients of the other.
apiVersion: v1
kind: Service
metadata:
  name: aeterna-opal-server-0
  namespace: aeterna
  labels:
    app.kubernetes.io/name: ${opal.name}
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  selector:
    statefulset.kubernetes.io/pod-name: aeterna-opal-server-0
  ports:
    - name: http
      port: 7002
      targetPort: http
      nodePort: 30703
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-opal-server-1
  namespace: aeterna
  labels:
    app.kubernetes.io/name: ${opal.name}
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  selector:
    statefulset.kubernetes.io/pod-name: aeterna-opal-server-1
  ports:
    - name: http
      port: 7002
      targetPort: http
      nodePort: 30704
---
# Gives the servers stable host names.
apiVersion: v1
kind: Service
metadata:
  name: aeterna-opal-server-headless
  namespace: aeterna
  labels:
    app.kubernetes.io/name: ${opal.name}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: ${opal.name}
    app.kubernetes.io/instance: aeterna
  ports:
    - name: http
      port: 7002
