version: one
keepPassword: true
migration: "true"
claim: true
