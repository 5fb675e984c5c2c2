apiVersion: v2
name: keepers
version: 1.0.0
