apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna
  namespace: aeterna
  annotations:
    aeterna.chaos/no-restart: a planted delay must affect only the next replica that starts, without restarting the others
  labels:
    app.kubernetes.io/name: aeterna
    app.kubernetes.io/instance: aeterna
data:
  start-delay: "${api.startDelay}"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aeterna
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna
    app.kubernetes.io/instance: aeterna
spec:
  # All replicas stay available during a rollout. The spread constraints below leave room for one surge pod.
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna
      app.kubernetes.io/instance: aeterna
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna
        app.kubernetes.io/instance: aeterna
    spec:
      # Covers the drain delay and the longest request, with a margin.
      terminationGracePeriodSeconds: 20
      automountServiceAccountToken: false
      securityContext:
        runAsUser: 10001
        runAsNonRoot: true
      # Spreads replicas over nodes and zones. Honor excludes failed and cordoned nodes from the skew. They would otherwise count as
      # empty domains and block scheduling during a zone outage.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: aeterna
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: aeterna
      affinity:
        # Prefers the primary's zone ("Cross-AZ Traffic Policy") if the spread allows it. The label in the HA requirements also matches
        # standbys and poolers, so it would match every zone.
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    cnpg.io/cluster: aeterna-postgres
                    cnpg.io/instanceRole: primary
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
        - name: aeterna
          image: "${image.api}"
          imagePullPolicy: IfNotPresent
          ports:
            - name: http
              containerPort: 8080
            - name: metrics
              containerPort: 9090
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: PG_HOST
              value: aeterna-postgres-pooler-rw
            - name: PG_PORT
              value: "5432"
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
            # Memories are stored in PostgreSQL and Qdrant, and cached temporarily.
            - name: QD_HOST
              value: aeterna-qdrant
            - name: QD_COLLECTION
              value: aeterna_memories
            - name: RD_HOST
              value: aeterna-dragonfly
            - name: START_DELAY
              valueFrom:
                configMapKeyRef:
                  name: aeterna
                  key: start-delay
          resources:
            # The HorizontalPodAutoscaler's targets are percentages of these requests.
            requests:
              cpu: ${api.cpu}
              memory: ${api.memory}
            limits:
              memory: 256Mi
          # The server closes its port at SIGTERM, while the Service still routes to it. Aeterna's chart lacks this hook.
          lifecycle:
            preStop:
              exec:
                command: [/api, sleep, "${api.drainDelay}"]
          startupProbe:
            httpGet:
              path: /health
              port: http
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 60
          # Probes /health, as the upstream chart does. All replicas share the database, so with /ready a brief database outage would
          # remove all of them from the Service until one probe period after it ends.
          readinessProbe:
            httpGet:
              path: /health
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: remembered
              mountPath: /etc/remembered
              readOnly: true
      volumes:
        # These files are never read. The kubelet drops a Secret from its cache after five minutes if only environment variables use it.
        # It could then not restart the container while the API server is unreachable.
        - name: remembered
          projected:
            sources:
              - secret:
                  name: aeterna-postgres-app
              - configMap:
                  name: aeterna
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aeterna
  namespace: aeterna
spec:
  minAvailable: ${api.minAvailable}
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna
      app.kubernetes.io/instance: aeterna
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna
    app.kubernetes.io/instance: aeterna
spec:
  selector:
    app.kubernetes.io/name: aeterna
    app.kubernetes.io/instance: aeterna
  ports:
    - name: http
      port: 8080
      targetPort: http
    - name: metrics
      port: 9090
      targetPort: metrics
