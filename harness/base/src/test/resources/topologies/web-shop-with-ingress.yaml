# A laptop's cluster for a web shop: the ingress of kind's guide, and three zones to try spread constraints on.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
name: webshop
nodes:
  - role: control-plane
    kubeadmConfigPatches:
      - |
        kind: InitConfiguration
        nodeRegistration:
          kubeletExtraArgs:
            node-labels: "ingress-ready=true"
    extraPortMappings:
      - containerPort: 80
        hostPort: 80
        protocol: TCP
      - containerPort: 443
        hostPort: 443
        protocol: TCP
  - role: worker
    labels:
      topology.kubernetes.io/region: eu
      topology.kubernetes.io/zone: eu-1
  - role: worker
    labels:
      topology.kubernetes.io/region: eu
      topology.kubernetes.io/zone: eu-2
  - role: worker
    labels:
      topology.kubernetes.io/region: eu
      topology.kubernetes.io/zone: eu-3
    kubeadmConfigPatches:
      - |
        kind: JoinConfiguration
        nodeRegistration:
          kubeletExtraArgs:
            node-labels: "disk=fast"
# What must come of it:
# taken: eu-1 has node-1, eu-2 has node-2, eu-3 has node-3, 6443 is the API, 80 is 80, 443 is 443
# name (a testbed takes it from --name): ignored (no effect on a testbed)
