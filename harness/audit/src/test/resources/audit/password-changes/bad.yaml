apiVersion: v1
kind: Secret
metadata: {name: db}
stringData:
  username: shop
  password: first  # <- here
  tls.crt: "-----BEGIN CERTIFICATE-----A"
