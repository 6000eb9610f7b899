# Scrapes the operator, which also exports cluster health because Elasticsearch has no Prometheus endpoint.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: es-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: es-operator
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: es-operator
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      # Keep the namespace label of each series, which is that of the application and not of the operator.
      honorLabels: true
---
# Scrapes the exporters of clusters with spec.exporter.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: elasticsearch-exporter
  namespace: triad-system
  labels:
    app.kubernetes.io/name: es-operator
spec:
  selector:
    matchLabels:
      triad.dev/beside: exporter
  namespaceSelector:
    any: true
  podMetricsEndpoints:
    - port: metrics
      relabelings:
        - targetLabel: managed_by
          replacement: triad
