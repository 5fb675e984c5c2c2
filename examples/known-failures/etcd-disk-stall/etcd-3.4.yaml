# Three members, one in each zone. etcd-3.4.yaml and etcd-3.5.yaml differ only in the image.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  serviceName: etcd-peers
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: etcd}
  template:
    metadata:
      labels: {app: etcd}
    spec:
      terminationGracePeriodSeconds: 5
      enableServiceLinks: false # etcd would read the variables of the Service "etcd" as its own settings
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels: {app: etcd}
      containers:
        - name: etcd
          image: quay.io/coreos/etcd:v3.4.23
          command:
            - /usr/local/bin/etcd
            - --name=$(POD_NAME)
            - --advertise-client-urls=http://$(POD_NAME).etcd-peers:2379
            - --initial-advertise-peer-urls=http://$(POD_NAME).etcd-peers:2380
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          envFrom:
            - configMapRef: {name: etcd}
          readinessProbe:
            httpGet: {path: /health, port: 2379}
            periodSeconds: 1
            timeoutSeconds: 2
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 512Mi}
