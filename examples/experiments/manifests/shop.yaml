# A web frontend, and a catalog with one leader and two followers. The Services come first, because nginx resolves them when it starts.
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  ports:
    - port: 8082
---
apiVersion: v1
kind: Service
metadata:
  name: catalog
spec:
  selector: {app: catalog, role: follower}
  ports:
    - port: 8081
---
apiVersion: v1
kind: Service
metadata:
  name: catalog-leader
spec:
  selector: {app: catalog, role: leader}
  ports:
    - port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: nginx
          image: nginx:1.29.4
          command: [nginx, -c, /config/nginx.conf, -g, "daemon off;"]
          readinessProbe:
            httpGet: {path: /, port: 8080}
            periodSeconds: 1
          lifecycle:
            preStop:
              exec: {command: [sleep, "3"]}
          volumeMounts:
            - {name: config, mountPath: /config}
          resources:
            requests: {cpu: 20m, memory: 16Mi}
      volumes:
        - {name: config, configMap: {name: nginx}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: catalog
spec:
  serviceName: catalog
  podManagementPolicy: Parallel
  replicas: 2
  selector:
    matchLabels: {app: catalog, role: follower}
  template:
    metadata:
      labels: {app: catalog, role: follower}
    spec:
      containers:
        - name: nginx
          image: nginx:1.29.4
          command: [nginx, -c, /config/nginx.conf, -g, "daemon off;"]
          readinessProbe:
            httpGet: {path: /, port: 8080}
            periodSeconds: 1
          lifecycle:
            preStop:
              exec: {command: [sleep, "3"]}
          volumeMounts:
            - {name: config, mountPath: /config}
          resources:
            requests: {cpu: 20m, memory: 16Mi}
      volumes:
        - {name: config, configMap: {name: nginx}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog-leader
spec:
  replicas: 1
  selector:
    matchLabels: {app: catalog, role: leader}
  template:
    metadata:
      labels: {app: catalog, role: leader}
    spec:
      containers:
        - name: nginx
          image: nginx:1.29.4
          command: [nginx, -c, /config/nginx.conf, -g, "daemon off;"]
          readinessProbe:
            httpGet: {path: /, port: 8080}
            periodSeconds: 1
          lifecycle:
            preStop:
              exec: {command: [sleep, "3"]}
          volumeMounts:
            - {name: config, mountPath: /config}
          resources:
            requests: {cpu: 20m, memory: 16Mi}
      volumes:
        - {name: config, configMap: {name: nginx}}
