# One Redis primary, cache-0, and two replicas. There is no failover: the primary comes back from its volume.
apiVersion: v1
kind: Service
metadata:
  name: cache-primary
spec:
  selector: {statefulset.kubernetes.io/pod-name: cache-0}
  ports: [{port: 6379, targetPort: redis}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
spec:
  serviceName: cache
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: cache}
  template:
    metadata:
      labels: {app: cache}
    spec:
      terminationGracePeriodSeconds: 2
      securityContext: {runAsUser: 999, fsGroup: 999}
      containers:
        - name: redis
          image: redis:7.0.15
          command:
            - sh
            - -c
            - |
              [ "$HOSTNAME" = cache-0 ] || set -- --replicaof "$CACHE_PRIMARY_SERVICE_HOST" 6379
              exec redis-server --protected-mode no --dir /data --appendonly yes --repl-diskless-sync-delay 0 \
                --repl-timeout 2 --repl-ping-replica-period 1 --replica-serve-stale-data "${SERVE_STALE_DATA:-yes}" "$@"
          envFrom:
            - configMapRef: {name: cache, optional: true}
          ports:
            - {name: redis, containerPort: 6379}
          readinessProbe:
            tcpSocket: {port: redis}
            periodSeconds: 1
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 256Mi}
