# The smallest testbed with three zones, for examples that share the machine with another testbed.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
networking:
  apiServerAddress: 127.0.0.1
nodes:
  - role: control-plane
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-a}
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-b}
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-c}
