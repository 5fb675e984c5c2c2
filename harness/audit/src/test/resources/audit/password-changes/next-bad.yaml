apiVersion: v1
kind: Secret
metadata: {name: db}
stringData:
  username: shop
  password: second
  tls.crt: "-----BEGIN CERTIFICATE-----B"
