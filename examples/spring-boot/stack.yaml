# A Spring Boot application with a login. The experiment is HELD.
# Build its image first: mvn package && docker build --tag example-notes:dev .
stack: notes
deploy: [notes.yaml]
clients:
  author:
    http: "notes:8080/health"
    secret: notes
    login: {to: /login, form: {password: "${password}"}, save: {token: $.token}}
    headers: {Token: "${token}"}
    write: {to: /notes, post: '{"text": "${id}"}', save: {note: $.id}}
    read: "/notes/${note}"
    every: 200ms
promises:
  recoveryTime: 20s
  redundancyTime: 3m
  noDataLoss: [author]
experiments:
  pod-kill:
    fault: {kill-pod-abruptly: {workload: notes}}
