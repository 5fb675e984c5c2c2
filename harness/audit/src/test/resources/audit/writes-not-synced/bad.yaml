apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: postgres
          image: postgres:17.7
          args: [-c, fsync=off]  # <- here
          env:
            - {name: POSTGRESQL_FSYNC, value: "off"}  # <- here
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: mysql}
data:
  my.cnf: |  # <- here
    [mysqld]
    # innodb_flush_log_at_trx_commit = 0
    innodb_flush_log_at_trx_commit = 2
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mysql}
spec:
  selector: {matchLabels: {app: mysql}}
  template:
    metadata: {labels: {app: mysql}}
    spec:
      containers:
        - name: mysql
          image: mysql:8.4
          volumeMounts: [{name: data, mountPath: /var/lib/mysql}, {name: config, mountPath: /etc/mysql/conf.d}]
      volumes: [{name: config, configMap: {name: mysql}}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
