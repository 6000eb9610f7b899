# Three etcd members with TLS.
apiVersion: data.triad.dev/v1
kind: EtcdCluster
metadata:
  name: config
spec:
  size: 3
  version: 3.6.16
  storage:
    size: 1Gi
  resources:
    requests: {cpu: 50m, memory: 64Mi}
