# The example in Aeterna's HA requirements: three workers in two zones (a, b, a), and a control plane node outside all zones.
# All providers read this kind configuration. node-0 is the control plane, and node-1 … node-3 are the workers in this order.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
networking:
  apiServerAddress: 127.0.0.1
  apiServerPort: 6443
nodes:
  # Clients connect through this node. Each NodePort of the stack is published on the same port of 127.0.0.1. To use another host port,
  # add extraPortMappings to this node: - {hostPort: 8080, containerPort: 30080}
  - role: control-plane
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-a}
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-b}
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-a}
