apiVersion: example.triad.dev/v1
kind: PostgresCluster
metadata:
  name: db
spec:
  version: "17.9"
  size: 2
  storage:
    size: 1Gi
