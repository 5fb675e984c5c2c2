# The harness builds the image, as stack.yaml says.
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
          image: hello:dev
          ports:
            - name: http
              containerPort: 80
          readinessProbe:
            httpGet: {path: /hello, port: http}
            periodSeconds: 2
          lifecycle:
            preStop:
              # Keep serving until the pod is removed from the Service's endpoints, which takes 1 to 2 s.
              exec: {command: [sleep, "3"]}
          resources:
            requests: {cpu: 20m, memory: 16Mi}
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
