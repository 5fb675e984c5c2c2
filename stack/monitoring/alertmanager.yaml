apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna-alertmanager
  namespace: aeterna
data:
  alertmanager.yml: |
    # There are no receivers to notify. Scenarios check only that an alert reaches Alertmanager.
    route:
      receiver: nobody
      group_by: [alertname]
      group_wait: 5s
      group_interval: 10s
    receivers:
      - name: nobody
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aeterna-alertmanager
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-alertmanager
    app.kubernetes.io/component: monitoring
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-alertmanager
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna-alertmanager
        app.kubernetes.io/component: monitoring
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 5
      securityContext:
        runAsUser: 65534
        runAsGroup: 65534
        runAsNonRoot: true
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
      dnsConfig:
        options:
          - name: timeout
            value: "1"
          - name: attempts
            value: "5"
      containers:
        - name: alertmanager
          image: "${image.alertmanager}"
          imagePullPolicy: IfNotPresent
          # Clustering is disabled because there is only one replica.
          args: [--config.file=/etc/alertmanager/alertmanager.yml, --storage.path=/alertmanager, --cluster.listen-address=]
          ports:
            - name: http
              containerPort: 9093
          resources:
            requests:
              cpu: 10m
              memory: 32Mi
            limits:
              memory: 128Mi
          readinessProbe:
            httpGet:
              path: /-/ready
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: config
              mountPath: /etc/alertmanager
              readOnly: true
            - name: data
              mountPath: /alertmanager
      volumes:
        - name: config
          configMap:
            name: aeterna-alertmanager
        - name: data
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-alertmanager
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-alertmanager
    app.kubernetes.io/component: monitoring
spec:
  type: NodePort
  # Local: the pod runs on the node whose port is published.
  externalTrafficPolicy: Local
  selector:
    app.kubernetes.io/name: aeterna-alertmanager
  ports:
    - name: http
      port: 9093
      targetPort: http
      nodePort: 30910
