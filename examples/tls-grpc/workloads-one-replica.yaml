# workloads.yaml with one replica of each server. Its replacement needs 12 s to become Ready, and the stack promises 8 s.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: site
spec:
  replicas: 1
  selector:
    matchLabels: {app: site}
  template:
    metadata:
      labels: {app: site}
    spec:
      containers:
        - name: nginx
          image: nginx:1.29.4
          readinessProbe:
            tcpSocket: {port: 443}
            initialDelaySeconds: 12
            periodSeconds: 2
          lifecycle:
            preStop:
              sleep: {seconds: 3}
          volumeMounts:
            - {name: config, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf}
            - {name: tls, mountPath: /tls}
            - {name: token, mountPath: /token}
      volumes:
        - {name: config, configMap: {name: site}}
        - {name: tls, secret: {secretName: site-tls}}
        - {name: token, secret: {secretName: site-token}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quote
spec:
  replicas: 1
  selector:
    matchLabels: {app: quote}
  template:
    metadata:
      labels: {app: quote}
    spec:
      containers:
        - name: server
          image: registry.k8s.io/e2e-test-images/agnhost:2.53
          args: [grpc-health-checking]
          readinessProbe:
            grpc: {port: 5000}
            initialDelaySeconds: 12
            periodSeconds: 2
          lifecycle:
            preStop:
              sleep: {seconds: 3}
