{apiVersion: v1, kind: Service, metadata: {name: frontend-shop}, spec: {selector: {app: frontend-shop}, ports: [{port: 5000}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: frontend-shop}, spec: {selector: {matchLabels: {app: frontend-shop}}, template: {metadata: {labels: {app: frontend-shop}},
  spec: {containers: [{name: main, image: "example.test/shop:1"}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: mongodb-a}, spec: {selector: {app: mongodb-a}, ports: [{port: 27017}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: mongodb-a}, spec: {selector: {matchLabels: {app: mongodb-a}}, template: {metadata: {labels: {app: mongodb-a}},
  spec: {containers: [{name: main, image: "mongo:7.0"}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: mongodb-b}, spec: {selector: {app: mongodb-b}, ports: [{port: 27017}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: mongodb-b}, spec: {selector: {matchLabels: {app: mongodb-b}}, template: {metadata: {labels: {app: mongodb-b}},
  spec: {containers: [{name: main, image: "mongo:7.0"}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: mongodb-c}, spec: {selector: {app: mongodb-c}, ports: [{port: 27017}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: mongodb-c}, spec: {selector: {matchLabels: {app: mongodb-c}}, template: {metadata: {labels: {app: mongodb-c}},
  spec: {containers: [{name: main, image: "mongo:7.0"}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: mongodb-d}, spec: {selector: {app: mongodb-d}, ports: [{port: 27017}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: mongodb-d}, spec: {selector: {matchLabels: {app: mongodb-d}}, template: {metadata: {labels: {app: mongodb-d}},
  spec: {containers: [{name: main, image: "mongo:7.0"}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: mongodb-e}, spec: {selector: {app: mongodb-e}, ports: [{port: 27017}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: mongodb-e}, spec: {selector: {matchLabels: {app: mongodb-e}}, template: {metadata: {labels: {app: mongodb-e}},
  spec: {containers: [{name: main, image: "mongo:7.0"}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: mongodb-f}, spec: {selector: {app: mongodb-f}, ports: [{port: 27017}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: mongodb-f}, spec: {selector: {matchLabels: {app: mongodb-f}}, template: {metadata: {labels: {app: mongodb-f}},
  spec: {containers: [{name: main, image: "mongo:7.0"}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: memcached-a}, spec: {selector: {app: memcached-a}, ports: [{port: 11211}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: memcached-a}, spec: {selector: {matchLabels: {app: memcached-a}}, template: {metadata: {labels: {app: memcached-a}},
  spec: {containers: [{name: main, image: "memcached:1.6"}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: memcached-b}, spec: {selector: {app: memcached-b}, ports: [{port: 11211}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: memcached-b}, spec: {selector: {matchLabels: {app: memcached-b}}, template: {metadata: {labels: {app: memcached-b}},
  spec: {containers: [{name: main, image: "memcached:1.6"}]}}}}
