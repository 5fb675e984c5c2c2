# etcd does not tell Kubernetes which member leads. This pod copies the name into a Lease, so that a fault can target the leader.
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: etcd-leader
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: leader-reporter
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: leader-reporter
rules:
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [etcd-leader], verbs: [patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: leader-reporter
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: leader-reporter}
subjects: [{kind: ServiceAccount, name: leader-reporter}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: leader-reporter
spec:
  selector:
    matchLabels: {app: leader-reporter}
  template:
    metadata:
      labels: {app: leader-reporter}
    spec:
      serviceAccountName: leader-reporter
      terminationGracePeriodSeconds: 1
      containers:
        - name: leader-reporter
          image: curlimages/curl:8.16.0
          command:
            - sh
            - -c
            - |
              cd /var/run/secrets/kubernetes.io/serviceaccount
              call() { curl -sf --max-time 2 -d '{}' "http://etcd:2379/v3/$1"; }
              while sleep 2; do
                leader=$(call maintenance/status | sed -n 's/.*"leader":"\([0-9]*\)".*/\1/p')
                [ -n "$leader" ] && [ "$leader" != "$reported" ] || continue
                name=$(call cluster/member/list | sed -n 's/.*"ID":"'"$leader"'", *"name":"\([^"]*\)".*/\1/p')
                [ -n "$name" ] && curl -sSf --max-time 5 -o /dev/null --cacert ca.crt -X PATCH \
                  -H "Authorization: Bearer $(cat token)" -H 'Content-Type: application/merge-patch+json' \
                  -d '{"spec": {"holderIdentity": "'"$name"'"}}' \
                  "https://kubernetes.default.svc/apis/coordination.k8s.io/v1/namespaces/$(cat namespace)/leases/etcd-leader" &&
                  reported=$leader && echo "$(date +%T) the leader is $name"
              done
