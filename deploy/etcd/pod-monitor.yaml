# Scrapes the operator. The operator itself creates a PodMonitor for each etcd cluster.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: etcd-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: etcd-operator
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd-operator
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      # Keep the namespace label of each series, which is that of the application and not of the operator.
      honorLabels: true
