# An etcd cluster that streams every write to S3, takes a snapshot every ten minutes, retains both for a day, and tests a
# restore every night. Replace the local cluster's S3 endpoint with your own.
apiVersion: v1
kind: Secret
metadata:
  name: orders-s3
stringData:
  access-key: triad-local
  secret-key: triad-local-secret
---
apiVersion: data.triad.dev/v1
kind: EtcdCluster
metadata:
  name: orders
spec:
  size: 3
  # TLS is off so that any client can connect during the demo. Remove this setting for your own cluster.
  tls:
    mode: "Off"
  version: 3.5.35
  storage:
    size: 1Gi
  resources:
    requests:
      cpu: 50m
      memory: 64Mi
  # If this cluster is lost and applied again, it starts from its newest backup.
  restoreFrom:
    optional: true
  snapshots:
    - name: often
      schedule: "*/10 * * * *"
      continuous: true
      destination:
        bucket: triad
        endpoint: http://s3.kube-system.svc:7070
        region: us-east-1
        pathStyle: true
        secretName: orders-s3
      retention:
        count: 144
      drill: "0 3 * * *"
