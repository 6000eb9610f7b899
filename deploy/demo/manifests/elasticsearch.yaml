# One small Elasticsearch node with TLS. A production cluster needs three nodes and more memory.
apiVersion: data.triad.dev/v1
kind: ElasticsearchCluster
metadata:
  name: search
spec:
  version: 8.19.0
  nodeSets:
    - name: all
      count: 1
      heap: 512m
      resources:
        requests: {cpu: 50m, memory: 1Gi}
        limits: {memory: 1536Mi}
      storage:
        size: 1Gi
