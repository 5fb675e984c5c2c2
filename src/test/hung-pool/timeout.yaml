apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data: {JDBC_URL: "jdbc:postgresql://database/postgres?user=postgres&password=test&socketTimeout=10"}
