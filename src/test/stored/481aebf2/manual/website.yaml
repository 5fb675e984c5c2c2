# The application of WebsiteIT: a web server with three replicas behind a Service.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      # One replica in each zone, to survive a zone outage.
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: web}
      containers:
        - name: nginx
          image: nginx:1.29.4
          command: [sh, -c, "touch /run/ready && exec nginx -c /config/nginx.conf"]
          volumeMounts:
            - {name: config, mountPath: /config}
          ports:
            - name: http
              containerPort: 80
          readinessProbe:
            httpGet: {path: /ready, port: http}
            periodSeconds: 2
          lifecycle:
            preStop:
              # Keep serving until the pod is removed from the Service's endpoints, which takes 1 to 2 s.
              exec: {command: [sleep, "3"]}
          resources:
            requests: {cpu: 20m, memory: 16Mi}
      volumes:
        - {name: config, configMap: {name: web}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: web
data:
  nginx.conf: |
    daemon off;
    events {}
    http {
      access_log off;
      server {
        listen 80;
        location / { return 200 "Welcome\n"; }
        # Without the file /run/ready, the pod leaves the Service.
        location = /ready { root /run; }
      }
    }
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  ports:
    - port: 80
      targetPort: http
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: web
spec:
  minAvailable: 2
  selector:
    matchLabels: {app: web}
