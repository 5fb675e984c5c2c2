# One control plane outside every zone and six workers, two in each of three zones.
# In kind's own format, read by every provider. Node names: node-0 is the control plane, node-1 … node-6 the workers in this order.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
networking:
  apiServerAddress: 127.0.0.1
  apiServerPort: 6443
nodes:
  - role: control-plane
    # Where clients enter: NodePorts of the stack, published on 127.0.0.1 alone.
    extraPortMappings:
      - {listenAddress: 127.0.0.1, hostPort: 30080, containerPort: 30080}   # API, through the gateway
      - {listenAddress: 127.0.0.1, hostPort: 30432, containerPort: 30432}   # PostgreSQL, through the pooler
      - {listenAddress: 127.0.0.1, hostPort: 30433, containerPort: 30433}   # PostgreSQL primary
      - {listenAddress: 127.0.0.1, hostPort: 30434, containerPort: 30434}   # PostgreSQL replicas
      - {listenAddress: 127.0.0.1, hostPort: 30633, containerPort: 30633}   # Qdrant, any peer
      - {listenAddress: 127.0.0.1, hostPort: 30634, containerPort: 30634}   # Qdrant, peer 0
      - {listenAddress: 127.0.0.1, hostPort: 30635, containerPort: 30635}   # Qdrant, peer 1
      - {listenAddress: 127.0.0.1, hostPort: 30636, containerPort: 30636}   # Qdrant, peer 2
      - {listenAddress: 127.0.0.1, hostPort: 30379, containerPort: 30379}   # cache primary
      - {listenAddress: 127.0.0.1, hostPort: 30702, containerPort: 30702}   # OPAL, any server
      - {listenAddress: 127.0.0.1, hostPort: 30703, containerPort: 30703}   # OPAL server 0
      - {listenAddress: 127.0.0.1, hostPort: 30704, containerPort: 30704}   # OPAL server 1
      - {listenAddress: 127.0.0.1, hostPort: 30900, containerPort: 30900}   # object store, S3
      - {listenAddress: 127.0.0.1, hostPort: 30909, containerPort: 30909}   # Prometheus
      - {listenAddress: 127.0.0.1, hostPort: 30910, containerPort: 30910}   # Alertmanager
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-a}
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-a}
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-b}
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-b}
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-c}
  - role: worker
    labels: {topology.kubernetes.io/region: local, topology.kubernetes.io/zone: zone-c}
