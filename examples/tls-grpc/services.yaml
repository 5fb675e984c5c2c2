apiVersion: v1
kind: ConfigMap
metadata:
  name: site
data:
  nginx.conf: |
    events {}
    http {
      access_log off;
      server {
        listen 443 ssl http2;
        ssl_protocols TLSv1.2 TLSv1.3;
        ssl_certificate /tls/tls.crt;
        ssl_certificate_key /tls/tls.key;
        ssl_client_certificate /tls/ca.crt;
        ssl_verify_client on;
        location / {
          include /token/token.conf;
          if ($http_authorization != "Bearer $token") { return 401; }
          return 200 "Welcome";
        }
      }
    }
---
apiVersion: v1
kind: Service
metadata:
  name: site
spec:
  selector: {app: site}
  ports:
    - {name: https, port: 443}
---
apiVersion: v1
kind: Service
metadata:
  name: quote
spec:
  selector: {app: quote}
  ports:
    - {name: grpc, port: 5000}
