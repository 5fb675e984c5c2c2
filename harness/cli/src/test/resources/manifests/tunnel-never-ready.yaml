apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata: {name: tunnel}
spec:
  secretStoreRef: {kind: ClusterSecretStore, name: vault}
  data: [{secretKey: credentials.json, remoteRef: {key: tunnel}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: tunnel}
spec:
  selector: {matchLabels: {app: tunnel}}
  template:
    metadata: {labels: {app: tunnel}}
    spec:
      containers:
        - name: tunnel
          image: cloudflare/cloudflared:2025.4.0
          args: [tunnel, --metrics, "0.0.0.0:2000", run, --credentials-file, /login/credentials.json, home]
          livenessProbe: {httpGet: {path: /ready, port: 2000}}
          volumeMounts: [{name: login, mountPath: /login}]
      volumes: [{name: login, secret: {secretName: tunnel}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: nginx:1.29.4
          readinessProbe: {httpGet: {path: /, port: 80}}
