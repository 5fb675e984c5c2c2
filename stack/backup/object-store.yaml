# The object store, in place of a cloud provider's regional store. It runs on the control plane node, which faults never target, so
# backups survive a zone outage.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: aeterna-s3
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-s3
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: ${backup.storage}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aeterna-s3
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-s3
spec:
  replicas: 1
  # Two instances must not share the data directory.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-s3
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna-s3
    spec:
      terminationGracePeriodSeconds: 10
      automountServiceAccountToken: false
      securityContext:
        runAsUser: 10002
        runAsGroup: 10002
        runAsNonRoot: true
        fsGroup: 10002
        fsGroupChangePolicy: OnRootMismatch
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: node-role.kubernetes.io/control-plane
                    operator: Exists
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
      containers:
        - name: s3
          image: "${image.s3}"
          imagePullPolicy: IfNotPresent
          ports:
            - name: http
              containerPort: 9000
          env:
            - name: S3_ACCESS_KEY
              valueFrom:
                secretKeyRef:
                  name: aeterna-backups
                  key: access-key
            - name: S3_SECRET_KEY
              valueFrom:
                secretKeyRef:
                  name: aeterna-backups
                  key: secret-key
            - name: S3_BUCKET
              value: aeterna-backups
          resources:
            requests:
              cpu: 50m
              memory: 48Mi
          readinessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: aeterna-s3
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-s3
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-s3
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  selector:
    app.kubernetes.io/name: aeterna-s3
  ports:
    - name: http
      port: 9000
      targetPort: http
      nodePort: 30900
