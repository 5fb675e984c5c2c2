# Stands for an application that holds a lease: it renews etcd's lease 1 every second, and takes it again if it is gone.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: lease-holder
spec:
  selector:
    matchLabels: {app: lease-holder}
  template:
    metadata:
      labels: {app: lease-holder}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: lease-holder
          image: busybox:1.37.0
          command:
            - sh
            - -c
            - |
              call() { timeout 2 wget -qO- --post-data "$2" "http://etcd:2379/v3/lease/$1"; }
              while sleep 1; do
                case $(call keepalive '{"ID": 1}') in
                  *'"TTL":'*) renewed=$(date +%T); touch /held ;;
                  *'"result":'*)
                    echo "$(date +%T) the lease does not exist; last renewed: ${renewed:-never}"
                    call grant '{"ID": 1, "TTL": 10}' >/dev/null ;;
                esac
              done
          startupProbe:
            exec: {command: [test, -e, /held]}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
