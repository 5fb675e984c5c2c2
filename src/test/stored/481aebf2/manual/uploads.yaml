# A WebDAV server for WebDavProtocol. With `emptyDir: {}` in place of the claim, losing its pod breaks noDataLoss.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: uploads
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: uploads}
  template:
    metadata:
      labels: {app: uploads}
    spec:
      containers:
        - name: nginx
          image: nginx:1.29.4
          command: [nginx, -c, /config/nginx.conf]
          readinessProbe:
            tcpSocket: {port: 80}
            periodSeconds: 1
          resources:
            requests: {cpu: 20m, memory: 16Mi}
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: files, mountPath: /srv/files}
      volumes:
        - name: config
          configMap: {name: uploads}
        - name: files
          persistentVolumeClaim: {claimName: uploads}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: uploads
data:
  nginx.conf: |
    daemon off;
    events {}
    http {
      access_log off;
      client_body_temp_path /srv/files/.partial;
      server {
        listen 80;
        root /srv;
        autoindex on;
        dav_methods PUT;
      }
    }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: uploads
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 1Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: uploads
spec:
  selector: {app: uploads}
  ports:
    - {name: webdav, port: 80}
