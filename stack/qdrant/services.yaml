# Gives the peers stable host names. It includes unready pods, because peers must find each other to become Ready.
apiVersion: v1
kind: Service
metadata:
  name: aeterna-qdrant-headless
  namespace: aeterna
  labels:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
  ports:
    - name: rest
      port: 6333
    - name: p2p
      port: 6335
---
# Routes to any peer. Every peer serves the entire cluster.
apiVersion: v1
kind: Service
metadata:
  name: aeterna-qdrant
  namespace: aeterna
  labels:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
spec:
  type: NodePort
  # Cluster: external clients connect through the control plane node, which runs no peer.
  externalTrafficPolicy: Cluster
  selector:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
  ports:
    - name: rest
      port: 6333
      targetPort: rest
      nodePort: 30633
---
# One Service per peer, Ready or not, because peers can disagree about the cluster's state during a fault.
apiVersion: v1
kind: Service
metadata:
  name: aeterna-qdrant-0
  namespace: aeterna
  labels:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: aeterna-qdrant-0
  ports:
    - name: rest
      port: 6333
      targetPort: rest
      nodePort: 30634
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-qdrant-1
  namespace: aeterna
  labels:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: aeterna-qdrant-1
  ports:
    - name: rest
      port: 6333
      targetPort: rest
      nodePort: 30635
---
apiVersion: v1
kind: Service
metadata:
  name: aeterna-qdrant-2
  namespace: aeterna
  labels:
    app.kubernetes.io/name: qdrant
    app.kubernetes.io/instance: aeterna-qdrant
spec:
  type: NodePort
  externalTrafficPolicy: Cluster
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: aeterna-qdrant-2
  ports:
    - name: rest
      port: 6333
      targetPort: rest
      nodePort: 30636
