# A Prometheus that takes a snapshot to S3 every hour and retains snapshots for a day. Replace the local cluster's S3
# endpoint with your own. The bucket must exist.
apiVersion: v1
kind: Secret
metadata:
  name: history-s3
stringData:
  access-key: triad-local
  secret-key: triad-local-secret
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: history
  annotations:
    # If this server is lost and applied again, it starts from its newest snapshot.
    triad.dev/restore-from: optional
spec:
  retention: 30d
  storage:
    volumeClaimTemplate:
      spec:
        resources:
          requests:
            storage: 1Gi
---
apiVersion: data.triad.dev/v1
kind: PrometheusSnapshot
metadata:
  name: history-hourly
spec:
  prometheusName: history
  schedule: "@hourly"
  destination:
    bucket: triad
    endpoint: http://s3.kube-system.svc:7070
    pathStyle: true
    secretName: history-s3
  retention:
    count: 24
