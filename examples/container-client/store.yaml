# A key store with a protocol of one line per connection. It has one replica, so it survives the loss of its pod but not of its node.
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
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 256Mi}
