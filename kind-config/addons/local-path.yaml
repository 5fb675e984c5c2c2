# The default StorageClass. Each volume is a directory on the node where its pod was first scheduled. Volumes cannot move, so a pod
# waits for its node if that node is down. A second instance of the provisioner serves ReadWriteMany claims.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: local-path-provisioner
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: local-path-provisioner
rules:
  - apiGroups: [""]
    resources: [nodes, persistentvolumeclaims, configmaps, pods, pods/log]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list, watch, create, patch, update, delete]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, patch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: local-path-provisioner
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: local-path-provisioner
subjects:
  - kind: ServiceAccount
    name: local-path-provisioner
    namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: local-path-provisioner
  namespace: kube-system
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, create, patch, update, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: local-path-provisioner
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: local-path-provisioner
subjects:
  - kind: ServiceAccount
    name: local-path-provisioner
    namespace: kube-system
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local-path
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
    # Unlike "hostPath", a "local" volume records its node, so the scheduler knows where the data is.
    defaultVolumeType: local
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: aeterna-chaos-shared
provisioner: rancher.io/local-path-shared
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: local-path-config
  namespace: kube-system
data:
  config.json: |
    {
      "nodePathMap": [
        {
          "node": "DEFAULT_PATH_FOR_NON_LISTED_NODES",
          "paths": ["/var/lib/rancher/k3s/storage"]
        }
      ]
    }
  # Every node mounts the same Docker volume at this path.
  shared.json: |
    {"sharedFileSystemPath": "/shared-volumes"}
  setup: |
    #!/bin/sh
    set -eu
    case $VOL_DIR in /shared-volumes/*) exec mkdir -p -m 0777 "$VOL_DIR" ;; esac
    # Each volume has its own file system, so that a storage fault affects nothing else. Not every node image can format one.
    if [ ! -e "$VOL_DIR.ext4" ]; then
      rm -f "$VOL_DIR.new"
      # A smaller file would get no journal.
      truncate -s "$((VOL_SIZE_BYTES > 4194304 ? VOL_SIZE_BYTES : 4194304))" "$VOL_DIR.new"
      # The journal keeps the file system consistent in a power cut. A new file reads as zeros, so the journal needs no zeroing.
      /sbin/mkfs.ext4 -q -F -m 0 -O has_journal -E lazy_itable_init=0,lazy_journal_init=1 "$VOL_DIR.new"
      mv "$VOL_DIR.new" "$VOL_DIR.ext4"
    fi
    nsenter -t 1 -m /netops volume create "$VOL_DIR"
  teardown: |
    #!/bin/sh
    set -eu
    case $VOL_DIR in /shared-volumes/*) exec rm -rf "$VOL_DIR" ;; esac
    nsenter -t 1 -m /netops volume remove "$VOL_DIR"
  # The provisioner fills in the node, the command and the volumes.
  helperPod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: local-path
    spec:
      priorityClassName: system-node-critical
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 0
      # The node performs the mounts in its own mount namespace.
      hostPID: true
      tolerations:
        - operator: Exists
      containers:
        # The provisioner copies the output of the container with this name into its own log.
        - name: helper-pod
          image: "${image.base}"
          securityContext:
            privileged: true
          imagePullPolicy: IfNotPresent
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: local-path-provisioner
  namespace: kube-system
  labels:
    app: local-path-provisioner
spec:
  replicas: 1
  revisionHistoryLimit: 1
  # The provisioner has no leader election, so two replicas would provision each volume twice.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: local-path-provisioner
  template:
    metadata:
      labels:
        app: local-path-provisioner
    spec:
      serviceAccountName: local-path-provisioner
      priorityClassName: system-cluster-critical
      # Prefers the control plane node, so that a zone outage does not stop provisioning in the other zones.
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                  - key: node-role.kubernetes.io/control-plane
                    operator: Exists
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 20
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: local-path-provisioner
          image: "${image.local-path}"
          imagePullPolicy: IfNotPresent
          command: [local-path-provisioner, start, --config, /etc/config/config.json]
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SERVICE_ACCOUNT_NAME
              value: local-path-provisioner
            - name: CONFIG_MOUNT_PATH
              value: /etc/config/
          resources:
            requests:
              cpu: 10m
              memory: 24Mi
            limits:
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: config
              mountPath: /etc/config
              readOnly: true
        - name: shared
          image: "${image.local-path}"
          imagePullPolicy: IfNotPresent
          command: [local-path-provisioner, start, --config, /etc/config/shared.json, --provisioner-name, rancher.io/local-path-shared]
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SERVICE_ACCOUNT_NAME
              value: local-path-provisioner
            - name: CONFIG_MOUNT_PATH
              value: /etc/config/
          resources:
            requests:
              cpu: 10m
              memory: 24Mi
            limits:
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: config
              mountPath: /etc/config
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: local-path-config
