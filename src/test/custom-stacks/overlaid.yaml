# Deployed from a Kustomize overlay. The leader is identified in two ways: by an annotation, and as the pod that answers a client.
stack: overlaid
deploy: {kustomize: overlay}
clients:
  notes: {postgres: "database:5432/notes", secret: login}
leaders:
  marked: {annotation: notes.example.com/role=writer}
  answering: {client: notes}
promises: {recoveryTime: 60s, redundancyTime: 3m, noDataLoss: [notes]}
