# The Service `master` follows the master, for clients that do not ask Sentinel.
apiVersion: v1
kind: Service
metadata: {name: master}
spec: {selector: {app: haproxy}, ports: [{port: 6379}]}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: haproxy
data:
  haproxy.cfg: |
    global
      maxconn 1000
    listen master
      bind :6379
      timeout connect 2s
      timeout check 3s
      timeout client 5m
      timeout server 5m
      # A master that Sentinel has replaced may still claim the role, but it has no replicas.
      option tcp-check
      tcp-check send "INFO replication\r\n"
      tcp-check expect rstring min_slaves_good_slaves:[1-9]
      default-server check inter 1s rise 1 fall 3 on-marked-down shutdown-sessions
      server redis-0 redis-0:6379
      server redis-1 redis-1:6379
      server redis-2 redis-2:6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: haproxy
spec:
  replicas: 2
  selector:
    matchLabels: {app: haproxy}
  template:
    metadata:
      labels: {app: haproxy}
    spec:
      terminationGracePeriodSeconds: 5
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: haproxy}}}
      containers:
        - name: haproxy
          image: haproxy:2.6.12
          readinessProbe:
            tcpSocket: {port: 6379}
            initialDelaySeconds: 2           # until their first check, all servers count as up
            periodSeconds: 2
          volumeMounts:
            - {name: config, mountPath: /usr/local/etc/haproxy}
          resources:
            requests: {cpu: 20m, memory: 32Mi}
      volumes:
        - {name: config, configMap: {name: haproxy}}
