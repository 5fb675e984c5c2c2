apiVersion: v1
kind: ConfigMap
metadata:
  name: aeterna-prometheus
  namespace: aeterna
data:
  prometheus.yml: |
    global:
      scrape_interval: ${monitoring.scrapeInterval}
      scrape_timeout: ${monitoring.scrapeTimeout}
      evaluation_interval: ${monitoring.scrapeInterval}
    rule_files: [/etc/prometheus-rules/*.yaml]
    alerting:
      alertmanagers:
        - static_configs:
            - targets: [aeterna-alertmanager:9093]
    scrape_configs:
      - job_name: prometheus
        static_configs:
          - targets: [localhost:9090]
      - job_name: alertmanager
        static_configs:
          - targets: [aeterna-alertmanager:9093]
      - job_name: kube-state-metrics
        # These metrics describe other objects, so keep their namespace and pod labels.
        honor_labels: true
        static_configs:
          - targets: [aeterna-kube-state-metrics:8080]
      - job_name: api
        http_sd_configs:
          - {url: "http://localhost:9091/pods?selector=app.kubernetes.io/name%3Daeterna&port=metrics", refresh_interval: 5s}
        relabel_configs:
          - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
          - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
          - {source_labels: [__meta_kubernetes_pod_node_name], target_label: node}
      - job_name: qdrant
        http_sd_configs:
          - {url: "http://localhost:9091/pods?selector=app.kubernetes.io/name%3Dqdrant&port=rest", refresh_interval: 5s}
        relabel_configs:
          - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
          - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
          - {source_labels: [__meta_kubernetes_pod_node_name], target_label: node}
      - job_name: postgres
        scrape_interval: ${monitoring.databaseInterval}
        http_sd_configs:
          - {url: "http://localhost:9091/pods?selector=cnpg.io/cluster%3Daeterna-postgres,cnpg.io/podRole%3Dinstance&port=metrics", refresh_interval: 5s}
        relabel_configs:
          - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
          - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
          - {source_labels: [__meta_kubernetes_pod_node_name], target_label: node}
      # The kubelet reports volume usage. Its many other metrics are dropped.
      - job_name: kubelet
        scheme: https
        scrape_interval: ${monitoring.kubeletInterval}
        http_sd_configs: [{url: "http://localhost:9091/nodes", refresh_interval: 5s}]
        authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
        # The kubelets' serving certificates are self-signed.
        tls_config: {insecure_skip_verify: true}
        relabel_configs:
          - {source_labels: [__meta_kubernetes_node_name], target_label: node}
        metric_relabel_configs:
          - {source_labels: [__name__], regex: "kubelet_volume_stats_.*", action: keep}
      # CPU and memory usage of nodes, pods and containers.
      - job_name: kubelet-resource
        scheme: https
        metrics_path: /metrics/resource
        scrape_interval: ${monitoring.kubeletInterval}
        http_sd_configs: [{url: "http://localhost:9091/nodes", refresh_interval: 5s}]
        authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
        tls_config: {insecure_skip_verify: true}
        relabel_configs:
          - {source_labels: [__meta_kubernetes_node_name], target_label: node}
---
# One replica without persistent storage. A run reads the data that it needs before it ends.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: aeterna-prometheus
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-prometheus
    app.kubernetes.io/component: monitoring
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: aeterna-prometheus
  template:
    metadata:
      labels:
        app.kubernetes.io/name: aeterna-prometheus
        app.kubernetes.io/component: monitoring
    spec:
      serviceAccountName: aeterna-prometheus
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
        - name: prometheus
          image: "${image.prometheus}"
          imagePullPolicy: IfNotPresent
          args:
            - --config.file=/etc/prometheus/prometheus.yml
            - --storage.tsdb.path=/prometheus
            - --storage.tsdb.retention.time=6h
            # A testbed produces only megabytes of samples. The default segment size of 128 MB would take most of the volume.
            - --storage.tsdb.wal-segment-size=16MB
          ports:
            - name: http
              containerPort: 9090
          resources:
            requests:
              cpu: 50m
              memory: 96Mi
            limits:
              memory: 512Mi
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
              mountPath: /etc/prometheus
              readOnly: true
            - name: rules
              mountPath: /etc/prometheus-rules
              readOnly: true
            - name: data
              mountPath: /prometheus
        # Lists pods and nodes for Prometheus, because Debian's build has no Kubernetes service discovery.
        - name: discovery
          image: "${image.discovery}"
          imagePullPolicy: IfNotPresent
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
            limits:
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
      volumes:
        - name: config
          configMap:
            name: aeterna-prometheus
        - name: rules
          configMap:
            name: aeterna-prometheus-rules
        - name: data
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-prometheus
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna-prometheus
    app.kubernetes.io/component: monitoring
spec:
  type: NodePort
  # Local: the pod runs on the node whose port is published.
  externalTrafficPolicy: Local
  selector:
    app.kubernetes.io/name: aeterna-prometheus
  ports:
    - name: http
      port: 9090
      targetPort: http
      nodePort: 30909
