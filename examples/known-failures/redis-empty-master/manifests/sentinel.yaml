apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sentinel
spec:
  serviceName: sentinel
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: sentinel}
  template:
    metadata:
      labels: {app: sentinel}
    spec:
      securityContext: {runAsUser: 999, fsGroup: 999}
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: sentinel}}}
      containers:
        - name: sentinel
          image: redis:7.0.15
          command:
            - sh
            - -c
            - |
              # Sentinel keeps its state in this file, so it is written only once.
              [ -s /data/sentinel.conf ] || cat >/data/sentinel.conf <<END
              sentinel resolve-hostnames yes
              sentinel announce-hostnames yes
              sentinel monitor main redis-0 6379 2
              sentinel down-after-milliseconds main 60000
              END
              exec redis-server /data/sentinel.conf --sentinel
          readinessProbe:
            tcpSocket: {port: 26379}
            initialDelaySeconds: 3           # a restarted Sentinel first learns the current master from its peers
            periodSeconds: 2
          volumeMounts:
            - {name: data, mountPath: /data}
          resources:
            requests: {cpu: 20m, memory: 16Mi}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
---
apiVersion: v1
kind: Service
metadata: {name: sentinel}
spec: {selector: {app: sentinel}, ports: [{port: 26379}]}
