# One PostgreSQL primary, db-0, and an asynchronous standby. There is no failover: the primary comes back from its volume.
apiVersion: v1
kind: Secret
metadata:
  name: db
stringData:
  username: app
  password: only-for-a-testbed
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: db
data:
  pg_hba.conf: |
    local all all trust
    host all all all scram-sha-256
    host replication all all scram-sha-256
---
apiVersion: v1
kind: Service
metadata:
  name: db-primary
spec:
  selector: {statefulset.kubernetes.io/pod-name: db-0}
  ports: [{port: 5432}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 2
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
        - name: postgres
          image: postgres:17.7
          command:
            - sh
            - -ec
            - |
              if [ "$HOSTNAME" != db-0 ] && [ ! -s "$PGDATA/PG_VERSION" ]; then
                # Without the timeout, a connection attempt to the address of a deleted primary blocks replication for minutes.
                PGPASSWORD=$POSTGRES_PASSWORD pg_basebackup --host="$DB_PRIMARY_SERVICE_HOST" --username="$POSTGRES_USER" \
                  --dbname=tcp_user_timeout=1000 --pgdata="$PGDATA" --checkpoint=fast --write-recovery-conf
              fi
              exec docker-entrypoint.sh postgres -c hba_file=/config/pg_hba.conf -c wal_retrieve_retry_interval=500ms \
                -c wal_receiver_timeout=3s -c wal_keep_size=64MB -c wal_writer_delay=2s
          env:
            - {name: POSTGRES_USER, valueFrom: {secretKeyRef: {name: db, key: username}}}
            - {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
            - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
          readinessProbe:
            tcpSocket: {port: 5432}
            periodSeconds: 1
          volumeMounts:
            - {name: data, mountPath: /var/lib/postgresql/data}
            - {name: config, mountPath: /config}
      volumes:
        - name: config
          configMap: {name: db}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
