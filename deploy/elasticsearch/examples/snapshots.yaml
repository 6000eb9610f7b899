# An Elasticsearch cluster that takes a snapshot to S3 every ten minutes and retains snapshots for a day. Replace the
# local cluster's S3 endpoint with your own. The bucket must exist.
apiVersion: v1
kind: Secret
metadata:
  name: shop-s3
stringData:
  access-key: triad-local
  secret-key: triad-local-secret
---
apiVersion: data.triad.dev/v1
kind: ElasticsearchCluster
metadata:
  name: shop
spec:
  version: 8.19.0
  nodeSets:
    - name: all
      count: 3
      resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}
  # If this cluster is lost and applied again, it starts from its newest backup.
  restoreFrom:
    optional: true
  snapshots:
    - name: often
      schedule: "*/10 * * * *"
      destination:
        bucket: triad
        endpoint: http://s3.kube-system.svc:7070
        pathStyle: true
        secretName: shop-s3
      retention:
        count: 144
