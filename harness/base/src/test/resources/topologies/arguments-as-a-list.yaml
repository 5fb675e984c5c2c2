# As kubeadm wants arguments since v1beta4. The first patch is the whole cluster's, and a worker's own goes further.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
kubeadmConfigPatches:
  - |
    kind: JoinConfiguration
    nodeRegistration:
      kubeletExtraArgs:
        - name: node-labels
          value: topology.kubernetes.io/zone=north
    ---
    kind: ClusterConfiguration
    apiServer:
      extraArgs:
        - name: v
          value: "4"
nodes:
  - role: control-plane
  - role: worker
  - role: worker
    kubeadmConfigPatches:
      - |
        kind: JoinConfiguration
        nodeRegistration:
          kubeletExtraArgs:
            - name: node-labels
              value: topology.kubernetes.io/zone=south
# What must come of it:
# taken: north has node-1, south has node-2, 6443 is the API
# apiServer: ignored (only node labels are read from kubeadm patches)
