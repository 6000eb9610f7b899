# Scrapes Prometheus, Alertmanager and their operator.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: prometheus
  namespace: triad-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: prometheus
  namespaceSelector:
    any: true
  podMetricsEndpoints:
    - port: web
    - port: reloader-web
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: alertmanager
  namespace: triad-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: alertmanager
  namespaceSelector:
    any: true
  # Label each replica with the Alertmanager cluster that it belongs to.
  podTargetLabels:
    - alertmanager
  podMetricsEndpoints:
    - port: web
    - port: reloader-web
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: prom-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: prom-operator
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      # Keep the namespace label of each series, which is that of the application and not of the operator.
      honorLabels: true
