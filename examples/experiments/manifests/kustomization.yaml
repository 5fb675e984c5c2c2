resources: [shop.yaml]
configMapGenerator:
  - name: nginx
    files: [nginx.conf, fallback.conf]
