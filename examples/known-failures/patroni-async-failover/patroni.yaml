# Three PostgreSQL instances under Patroni, with Kubernetes as its store. The ConfigMap `settings` comes from the stack file.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: patroni}
  template:
    metadata:
      labels: {app: patroni, cluster-name: db}
    spec:
      serviceAccountName: patroni
      securityContext: {fsGroup: 26, fsGroupChangePolicy: OnRootMismatch}
      terminationGracePeriodSeconds: 10
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: patroni}}}
      containers:
        - name: patroni
          image: aeterna-chaos/patroni       # built from images/offline/patroni
          args: [/etc/patroni]               # Patroni merges the files of this directory
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: PATRONI_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: PATRONI_KUBERNETES_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: PATRONI_RESTAPI_CONNECT_ADDRESS, value: "$(POD_IP):8008"}
            - {name: PATRONI_POSTGRESQL_CONNECT_ADDRESS, value: "$(POD_IP):5432"}
            - {name: PATRONI_SUPERUSER_USERNAME, valueFrom: {secretKeyRef: {name: db, key: username}}}
            - {name: PATRONI_SUPERUSER_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
            - {name: PATRONI_REPLICATION_USERNAME, value: standby}
            - {name: PATRONI_REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: replication-password}}}
          readinessProbe:
            httpGet: {path: /readiness, port: 8008}
            periodSeconds: 2
            timeoutSeconds: 5
            successThreshold: 4              # a former primary must drop its label before it gets traffic again
          volumeMounts:
            - {name: data, mountPath: /var/lib/postgresql/data}
            - {name: config, mountPath: /etc/patroni}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
      volumes:
        - {name: config, projected: {sources: [{configMap: {name: patroni}}, {configMap: {name: settings}}]}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: patroni
data:
  patroni.yml: |
    scope: db
    kubernetes: {labels: {app: patroni}}
    restapi: {listen: "0.0.0.0:8008"}
    postgresql:
      listen: 0.0.0.0:5432
      data_dir: /var/lib/postgresql/data/pgdata
      pgpass: /var/run/postgresql/pgpass
      basebackup: {checkpoint: fast}
      pg_hba: [local all all trust, host all all all md5, host replication standby all md5]
    bootstrap:
      initdb: [data-checksums]
      # Patroni copies these to its store once. Later changes need `patronictl edit-config`.
      dcs:
        ttl: 20
        loop_wait: 2
        retry_timeout: 7
        postgresql: {use_pg_rewind: true, parameters: {password_encryption: md5}}    # SCRAM costs much CPU on each new connection
---
apiVersion: v1
kind: Secret
metadata:
  name: db
stringData: {username: postgres, password: only-for-a-testbed, replication-password: also-only-for-a-testbed}
---
apiVersion: v1
kind: Service
metadata: {name: primary}
spec: {selector: {app: patroni, role: master}, ports: [{port: 5432}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: patroni}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: patroni}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, create, patch, update, delete]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch, patch, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: patroni}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: patroni}
subjects: [{kind: ServiceAccount, name: patroni}]
