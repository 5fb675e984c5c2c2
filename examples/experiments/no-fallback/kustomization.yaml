resources: [../manifests]
configMapGenerator:
  - name: nginx
    behavior: merge
    literals: ["fallback.conf=# No fallback."]
