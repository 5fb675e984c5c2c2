# The start script of a peer. --bootstrap matters only with an empty volume: at the first start, and after a volume is lost. A peer that
# lost its volume has a new ID and is rejected until an administrator removes the old ID (DELETE /cluster/peer/<old>?force=true). After
# it joins, its replicas must be recreated (POST /collections/<name>/cluster, replicate_shard).
apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna-qdrant
  namespace: aeterna
  labels:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
data:
  initialize.sh: |
    #!/bin/sh
    set -eu
    # Docker 29 starts containers with a soft limit of 1,024 open files. Qdrant needs 10,000 and does not raise the limit itself.
    ulimit -S -n "$(ulimit -H -n)" 2>/dev/null || true
    index=${HOSTNAME##*-}
    host() { echo "${HOSTNAME%-*}-$1.aeterna-qdrant-headless"; }
    # A peer answers GET /cluster once it has joined a cluster. The upstream image has bash but no wget.
    belongs() {
      if command -v wget >/dev/null; then
        timeout 3 wget -q -O /dev/null "http://$(host "$1"):6333/cluster" 2>/dev/null
      else
        timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/6333" && printf "GET /cluster HTTP/1.0\r\n\r\n" >&3 && read -r line <&3 && [[ $line == *" 200 "* ]]' \
          "$(host "$1")" 2>/dev/null
      fi
    }
    # An unscheduled pod has no IP address.
    placed() {
      if command -v wget >/dev/null; then
        case $(timeout 3 wget -q -O /dev/null "http://$(host "$1"):6335" 2>&1) in *"bad address"*) return 1 ;; esac
      else
        getent hosts "$(host "$1")" >/dev/null
      fi
    }
    first_placed() {
      for lower in $(seq 0 $((index - 1))); do
        if placed "$lower"; then return 1; fi
      done
    }
    seed=
    founds=
    waited=0
    while :; do
      for other in $(seq 0 $((${PEERS} - 1))); do
        if [ "$other" != "$index" ] && belongs "$other"; then
          seed=$other
          break
        fi
      done
      # Only the first peer bootstraps a cluster, and only if none exists. Otherwise it would create a second one after losing its
      # volume.
      if [ -n "$seed" ] || [ "$index" = 0 ] || [ -e storage/raft.db ] || [ -e storage/raft_state.json ]; then
        break
      fi
      # In Qdrant's chart, only peer 0 bootstraps. If not all peers can be scheduled, a random one stays Pending. If that is peer 0, the
      # next peer bootstraps the cluster after a minute.
      if first_placed; then waited=$((waited + 1)); else waited=0; fi
      if [ "$waited" -gt 60 ]; then
        founds=yes
        break
      fi
      sleep 1
    done
    set -- --uri "http://$(host "$index"):6335"
    if [ "$index" != 0 ] && [ -z "$founds" ]; then
      seed=${seed:-0}
    fi
    if [ -n "$seed" ]; then
      set -- "$@" --bootstrap "http://$(host "$seed"):6335"
    fi
    exec ./entrypoint.sh "$@"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: aeterna-qdrant
  namespace: aeterna
  labels:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
  annotations:
    # Tells the manifest audit that a majority of these pods must survive a zone outage.
    aeterna.chaos/needs-majority: the peers' consensus
spec:
  replicas: ${qdrant.peers}
  serviceName: aeterna-qdrant-headless
  # Ordered startup would deadlock after a full stop, because a peer is Ready only when a majority is running.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: qdrant
      app.kubernetes.io/instance: aeterna-qdrant
  template:
    metadata:
      labels:
        app.kubernetes.io/name: qdrant
        app.kubernetes.io/instance: aeterna-qdrant
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      securityContext:
        runAsUser: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
      # One peer per zone (two and one in two zones) and at most one per node. Never on the control plane or a node without a zone.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: qdrant
              app.kubernetes.io/instance: aeterna-qdrant
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: qdrant
                  app.kubernetes.io/instance: aeterna-qdrant
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: node-role.kubernetes.io/control-plane
                    operator: DoesNotExist
                  - key: topology.kubernetes.io/zone
                    operator: Exists
      # The volume is local to its node, so an evicted peer could not start elsewhere and would only return later.
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
      dnsConfig:
        options:
          - name: timeout
            value: "1"
          - name: attempts
            value: "5"
      containers:
        - name: qdrant
          image: "${image.qdrant}"
          imagePullPolicy: IfNotPresent
          workingDir: /qdrant
          command: [sh, /etc/qdrant/initialize.sh]
          ports:
            - name: rest
              containerPort: 6333
            - name: p2p
              containerPort: 6335
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: PEERS
              value: "${qdrant.peers}"
            - name: QDRANT__CLUSTER__ENABLED
              value: "true"
            - name: QDRANT__CLUSTER__CONSENSUS__TICK_PERIOD_MS
              value: "${qdrant.tickPeriodMs}"
            - name: QDRANT__STORAGE__COLLECTION__REPLICATION_FACTOR
              value: "${qdrant.replicationFactor}"
            - name: QDRANT__STORAGE__COLLECTION__WRITE_CONSISTENCY_FACTOR
              value: "${qdrant.writeConsistencyFactor}"
            # Well above the number of shards. With the default, one per CPU, a frozen peer stalls writes once per shard.
            - name: QDRANT__STORAGE__PERFORMANCE__UPDATE_RATE_LIMIT
              value: "16"
            - name: QDRANT__SERVICE__METRICS_PREFIX
              value: "${qdrant.metricsPrefix}"
          resources:
            requests:
              cpu: 100m
              memory: 64Mi
            limits:
              memory: 512Mi
          # Ready once the peer has the committed state and its replicas are active. As in Qdrant, it then stays Ready.
          readinessProbe:
            httpGet:
              path: /readyz
              port: rest
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: rest
            initialDelaySeconds: 30
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A terminating peer is removed from the endpoints within 1 to 2 s.
          lifecycle:
            preStop:
              exec:
                command: [sleep, "${qdrant.drainSeconds}"]
          volumeMounts:
            - name: start
              mountPath: /etc/qdrant
            - name: data
              mountPath: /qdrant/storage
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
      volumes:
        - name: start
          configMap:
            name: aeterna-qdrant
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app.kubernetes.io/name: qdrant
          app.kubernetes.io/instance: aeterna-qdrant
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: ${qdrant.storage}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aeterna-qdrant
  namespace: aeterna
  labels:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
spec:
  minAvailable: ${qdrant.minAvailable}
  selector:
    matchLabels:
      app.kubernetes.io/name: qdrant
      app.kubernetes.io/instance: aeterna-qdrant
