# Scrapes the operator, for the alerts in deploy/monitoring/operators.yaml and resources.yaml.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: postgres-operator
  namespace: postgres-system
  labels: {app.kubernetes.io/name: postgres-operator}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: postgres-operator}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      # Keep the namespace label of each series, which is that of the application and not of the operator.
      honorLabels: true
