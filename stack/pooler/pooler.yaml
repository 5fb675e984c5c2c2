# The operator creates a Deployment and a Service with this name, but no PodDisruptionBudget.
apiVersion: postgresql.cnpg.io/v1
kind: Pooler
metadata:
  name: aeterna-postgres-pooler-rw
  namespace: aeterna
  labels:
    cnpg.io/cluster: aeterna-postgres
spec:
  cluster:
    name: aeterna-postgres
  instances: ${pooler.replicas}
  type: rw
  deploymentStrategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  pgbouncer:
    poolMode: transaction
    parameters:
      default_pool_size: "${pooler.poolSize}"
      max_client_conn: "500"
      # These timeouts must be shorter than a PostgreSQL failover.
      server_connect_timeout: "${pooler.connectTimeout}"
      server_login_retry: "${pooler.loginRetry}"
      query_wait_timeout: "${pooler.queryWaitTimeout}"
      query_timeout: "${pooler.queryTimeout}"
      client_login_timeout: "${pooler.queryWaitTimeout}"
      server_check_delay: "1"
      server_check_query: select 1
      # No other timeout ends a check query. Connections to a frozen primary would otherwise fill the pool for ten minutes.
      server_idle_timeout: "15"
      tcp_keepalive: "1"
      tcp_keepidle: "3"
      tcp_keepintvl: "1"
      tcp_keepcnt: "3"
      tcp_user_timeout: "5000"
      # Clients that connect for every request would flood the log and hide errors.
      log_connections: "0"
      log_disconnections: "0"
      max_prepared_statements: "100"
      ignore_startup_parameters: extra_float_digits,options,search_path
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna-postgres-pooler
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels:
              cnpg.io/poolerName: aeterna-postgres-pooler-rw
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${stateless.evictAfterSeconds}
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${stateless.evictAfterSeconds}
      containers:
        - name: pgbouncer
          image: "${image.real.pooler}"
          imagePullPolicy: IfNotPresent
          # The operator stops PgBouncer immediately, while the Service still routes clients to it.
          lifecycle:
            preStop:
              sleep:
                seconds: ${pooler.drainSeconds}
          # The operator sets no requests, so PgBouncer would get the least CPU on a busy node.
          resources:
            requests:
              cpu: 400m    # one pooler handles every login while the other is down, and must not wait for CPU on a busy node
              memory: 32Mi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: aeterna-postgres-pooler-rw
  namespace: aeterna
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      cnpg.io/poolerName: aeterna-postgres-pooler-rw
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-postgres-pooler-entrance
  namespace: aeterna
  labels:
    cnpg.io/cluster: aeterna-postgres
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  selector:
    cnpg.io/poolerName: aeterna-postgres-pooler-rw
  ports:
    - name: pgbouncer
      port: 5432
      targetPort: 5432
      nodePort: 30432
