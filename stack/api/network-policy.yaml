# The policy from the HA requirements ("Network Policies"), with two changes. It allows port 8080, on which the API listens, instead of
# 8000. It also lets Prometheus scrape metrics. All other traffic is rejected if the network plugin enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: aeterna-network-policy
  namespace: aeterna
  labels:
    app.kubernetes.io/name: aeterna
    app.kubernetes.io/instance: aeterna
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: aeterna
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              role: api-gateway
      ports:
        - protocol: TCP
          port: 8080
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: aeterna-prometheus
      ports:
        - protocol: TCP
          port: 9090
