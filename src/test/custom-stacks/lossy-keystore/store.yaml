# The store of examples/container-client with a planted defect: its data is in an emptyDir, so acknowledged writes go with the pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: store
data:
  serve: |
    #!/bin/sh
    read -r command key
    case $command:$key in
      *:*[!a-z0-9-]*) echo "invalid key" ;;
      put:?*) echo "$key" >"/data/.$key" && mv "/data/.$key" "/data/$key" && echo stored ;;
      count:?*) if [ -f "/data/$key" ]; then echo 1; else echo 0; fi ;;
      verify:) if [ -z "$(find /data -type f -name 'chaos-*' -size 0)" ]; then echo intact; else echo damaged; fi ;;
    esac
---
apiVersion: v1
kind: Service
metadata:
  name: store
spec:
  selector: {app: store}
  ports: [{port: 7000}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: store
spec:
  serviceName: store
  replicas: 1
  selector:
    matchLabels: {app: store}
  template:
    metadata:
      labels: {app: store}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: store
          image: busybox:1.37.0
          command: [nc, -ll, -p, "7000", -e, /scripts/serve]
          readinessProbe:
            tcpSocket: {port: 7000}
            periodSeconds: 1
          volumeMounts:
            - {name: scripts, mountPath: /scripts}
            - {name: data, mountPath: /data}
      volumes:
        - name: scripts
          configMap: {name: store, defaultMode: 0555}
        - name: data
          emptyDir: {}
---
# It scrapes only itself, which is enough for a PromQL check.
apiVersion: v1
kind: ConfigMap
metadata:
  name: prometheus
data:
  prometheus.yaml: |
    scrape_configs:
      - job_name: prometheus
        scrape_interval: 2s
        static_configs: [{targets: ["localhost:9090"]}]
---
apiVersion: v1
kind: Service
metadata:
  name: prometheus
spec:
  selector: {app: prometheus}
  ports: [{name: web, port: 80, targetPort: web}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prometheus
spec:
  selector:
    matchLabels: {app: prometheus}
  template:
    metadata:
      labels: {app: prometheus}
    spec:
      containers:
        - name: prometheus
          image: prom/prometheus:v3.5.0
          args: [--config.file=/config/prometheus.yaml, --storage.tsdb.path=/data]
          ports: [{name: web, containerPort: 9090}]
          readinessProbe:
            httpGet: {path: /-/ready, port: web}
            periodSeconds: 1
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: data, mountPath: /data}
      volumes:
        - name: config
          configMap: {name: prometheus}
        - name: data
          emptyDir: {}
