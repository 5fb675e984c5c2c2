#!/bin/sh
# Generates a CA, a server certificate, a client certificate and a token, and stores them only in Secrets. Requires openssl.
set -eu
kubectl=$(command -v kubectl || echo "../../chaos kubectl")
dir=$(mktemp -d)
trap 'rm -r "$dir"' EXIT

for name in ca site visitor; do
  openssl ecparam -name prime256v1 -genkey -noout -out "$dir/$name.key"
done
openssl req -x509 -new -key "$dir/ca.key" -subj /CN=example-ca -days 365 -out "$dir/ca.crt"
echo subjectAltName=DNS:shop.example.test >"$dir/names"
for name in site visitor; do
  openssl req -new -key "$dir/$name.key" -subj "/CN=$name" |
    openssl x509 -req -CA "$dir/ca.crt" -CAkey "$dir/ca.key" -CAcreateserial -days 365 -extfile "$dir/names" -out "$dir/$name.crt"
done
openssl rand -hex 16 >"$dir/token"
echo "set \$token $(cat "$dir/token");" >"$dir/token.conf"

encoded() { openssl base64 -A -in "$dir/$1"; }

$kubectl apply -n "$CHAOS_NAMESPACE" -f - <<END
apiVersion: v1
kind: Secret
metadata: {name: site-tls}
type: kubernetes.io/tls
data: {ca.crt: "$(encoded ca.crt)", tls.crt: "$(encoded site.crt)", tls.key: "$(encoded site.key)"}
---
apiVersion: v1
kind: Secret
metadata: {name: visitor-tls}
type: kubernetes.io/tls
data: {tls.crt: "$(encoded visitor.crt)", tls.key: "$(encoded visitor.key)"}
---
apiVersion: v1
kind: Secret
metadata: {name: site-token}
data: {token: "$(encoded token)", token.conf: "$(encoded token.conf)"}
END
