# One master and two replicas. The ConfigMap `persistence` comes from the stack file.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: redis}
  template:
    metadata:
      labels: {app: redis}
    spec:
      securityContext: {runAsUser: 999, fsGroup: 999}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: redis}}}
      containers:
        - name: redis
          image: redis:7.0.15
          command:
            - sh
            - -c
            - |
              # Sentinel decides the role of a starting instance.
              until master=$(timeout 2 redis-cli -h sentinel -p 26379 sentinel get-master-addr-by-name main | grep '^redis-'); do sleep 1; done
              [ "$master" = "$HOSTNAME" ] || set -- --replicaof "$master" 6379
              # A replica may connect while the Service still routes to a deleted pod. It tries again only after repl-timeout.
              exec redis-server /etc/redis/persistence.conf --dir /data --protected-mode no --replica-announce-ip "$HOSTNAME" \
                --min-replicas-to-write 1 --repl-diskless-sync-delay 0 --repl-timeout 10 --repl-ping-replica-period 2 "$@"
          readinessProbe:
            exec: {command: [sh, -c, "redis-cli info replication | grep -E 'role:master|master_link_status:up'"]}
            periodSeconds: 5
            timeoutSeconds: 10
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: persistence, mountPath: /etc/redis}
          resources:
            requests: {cpu: 50m, memory: 32Mi}
      volumes:
        - {name: persistence, configMap: {name: persistence}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 256Mi}}}
---
# Sentinel identifies an instance by its address, so each has a Service that outlives its pod.
apiVersion: v1
kind: Service
metadata: {name: redis-0}
spec: {selector: {statefulset.kubernetes.io/pod-name: redis-0}, ports: [{port: 6379}], publishNotReadyAddresses: true}
---
apiVersion: v1
kind: Service
metadata: {name: redis-1}
spec: {selector: {statefulset.kubernetes.io/pod-name: redis-1}, ports: [{port: 6379}], publishNotReadyAddresses: true}
---
apiVersion: v1
kind: Service
metadata: {name: redis-2}
spec: {selector: {statefulset.kubernetes.io/pod-name: redis-2}, ports: [{port: 6379}], publishNotReadyAddresses: true}
