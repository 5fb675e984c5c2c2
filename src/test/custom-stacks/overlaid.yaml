# Deployed by an overlay. The writer is known by an annotation, and by answering a client.
stack: overlaid
deploy: {kustomize: overlay}
clients:
  notes: {postgres: "database:5432/notes", secret: login}
leaders:
  marked: {annotation: notes.example.com/role=writer}
  answering: {client: notes}
promises: {served again within: 60s, redundant again within: 3m, nothing lost: [notes]}
