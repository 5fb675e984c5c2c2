resources: [database.yaml, front.yaml]
secretGenerator:
  - name: login
    literals: [username=notes, password=only-for-a-testbed]
