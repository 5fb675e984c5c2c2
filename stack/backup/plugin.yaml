# CloudNativePG's Barman Cloud plugin. It adds a sidecar to each PostgreSQL pod, which uploads and downloads WAL files and base backups.
# It must run in the operator's namespace. The upstream manifest gets certificates from cert-manager; this one uses a fixed certificate.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: plugin-barman-cloud
  namespace: cnpg-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: plugin-barman-cloud
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, delete, get, list, watch]
  - apiGroups: [barmancloud.cnpg.io]
    resources: [objectstores]
    verbs: [create, delete, get, list, patch, update, watch]
  - apiGroups: [barmancloud.cnpg.io]
    resources: [objectstores/finalizers]
    verbs: [update]
  - apiGroups: [barmancloud.cnpg.io]
    resources: [objectstores/status]
    verbs: [get, patch, update]
  - apiGroups: [postgresql.cnpg.io]
    resources: [backups]
    verbs: [get, list, watch]
  - apiGroups: [postgresql.cnpg.io]
    resources: [clusters/finalizers]
    verbs: [update]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings, roles]
    verbs: [create, get, list, patch, update, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: plugin-barman-cloud
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: plugin-barman-cloud
subjects:
  - kind: ServiceAccount
    name: plugin-barman-cloud
    namespace: cnpg-system
---
# The certificate for mutual TLS between operator and plugin, valid until 2120. Like the testbed's passwords, it is public.
apiVersion: v1
kind: Secret
metadata:
  name: barman-cloud-tls
  namespace: cnpg-system
type: kubernetes.io/tls
stringData:
  tls.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBaDCCAQ+gAwIBAgIBATAKBggqhkjOPQQDAjAXMRUwEwYDVQQDEwxiYXJtYW4t
    Y2xvdWQwIBcNMjAwMTAxMDAwMDAwWhgPMjEyMDAxMDEwMDAwMDBaMBcxFTATBgNV
    BAMTDGJhcm1hbi1jbG91ZDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABE7zo5Df
    AdomvjrVPtuqWNTQXi5VrNMTA9neC8WYI/z94snQe7T1nyTi5rgK/yHedC3a67i0
    8O+MWWrcmx0coe6jSjBIMA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEF
    BQcDAQYIKwYBBQUHAwIwFwYDVR0RBBAwDoIMYmFybWFuLWNsb3VkMAoGCCqGSM49
    BAMCA0cAMEQCIGPqirdtaEyagLVfeiAK7dNZ0225Yjx4FejXJSqFHLmMAiBJ85et
    sTAacQ1oiYX1XoKe/aUpOoOagb67idF+FagQPw==
    -----END CERTIFICATE-----
  tls.key: |
    -----BEGIN PRIVATE KEY-----
    MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgOfX7+ArP2JOHVHCJ
    KYLk9SbLS/dbODl50TmoBR7I1N2hRANCAARO86OQ3wHaJr461T7bqljU0F4uVazT
    EwPZ3gvFmCP8/eLJ0Hu09Z8k4ua4Cv8h3nQt2uu4tPDvjFlq3JsdHKHu
    -----END PRIVATE KEY-----
---
apiVersion: v1
kind: Service
metadata:
  name: barman-cloud
  namespace: cnpg-system
  labels:
    cnpg.io/pluginName: barman-cloud.cloudnative-pg.io
  annotations:
    cnpg.io/pluginPort: "9090"
    cnpg.io/pluginClientSecret: barman-cloud-tls
    cnpg.io/pluginServerSecret: barman-cloud-tls
spec:
  selector:
    app: barman-cloud
  # The operator prefers the nearby replica. A connection to a replica on a failed node adds two 5 s timeouts to a failover.
  trafficDistribution: PreferClose
  ports:
    - port: 9090
      targetPort: 9090
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: barman-cloud
  namespace: cnpg-system
  labels:
    app: barman-cloud
spec:
  # While the plugin does not respond, the operator does not reconcile the database or fail over.
  replicas: ${backup.pluginReplicas}
  # No surge: a third replica could not be scheduled.
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels:
      app: barman-cloud
  template:
    metadata:
      labels:
        app: barman-cloud
    spec:
      serviceAccountName: plugin-barman-cloud
      # One replica runs next to each operator replica.
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              namespaces: [cnpg-system]   # the operator's namespace; its pods are defined in its own manifest
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: cloudnative-pg
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: barman-cloud
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${stateless.evictAfterSeconds}
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: ${stateless.evictAfterSeconds}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: barman-cloud
          image: "${image.real.backup-operator}"
          imagePullPolicy: IfNotPresent
          args:
            - operator
            - --server-cert=/tls/tls.crt
            - --server-key=/tls/tls.key
            - --client-cert=/tls/tls.crt
            - --server-address=:9090
          env:
            - name: SIDECAR_IMAGE
              value: "${image.real.backup}"
          ports:
            - containerPort: 9090
          readinessProbe:
            tcpSocket:
              port: 9090
            periodSeconds: 1
            timeoutSeconds: 5
          # Gives the operator time to move its connections to the other replica.
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            requests:
              cpu: ${backup.pluginCpu}
              memory: 48Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tls
              mountPath: /tls
      volumes:
        - name: tls
          secret:
            secretName: barman-cloud-tls
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: barman-cloud
  namespace: cnpg-system
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: barman-cloud
