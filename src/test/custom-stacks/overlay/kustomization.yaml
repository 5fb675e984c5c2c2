resources: [../base]
patches:
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: database
      spec:
        template:
          metadata:
            annotations: {notes.example.com/role: writer}
