# An Alertmanager with two replicas, and an AlertmanagerConfig that routes one team's alerts.
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata:
  name: example
  namespace: default
spec:
  version: v0.34.2
  replicas: 2
  # Select AlertmanagerConfigs in all namespaces. Each one receives only the alerts of its own namespace.
  alertmanagerConfigSelector: {}
  alertmanagerConfigNamespaceSelector: {}
---
# The base configuration, for alerts that match no AlertmanagerConfig. Without this Secret, they are dropped.
apiVersion: v1
kind: Secret
metadata:
  name: alertmanager-example
  namespace: default
stringData:
  alertmanager.yaml: |
    route:
      receiver: nobody
      group_by: [namespace, alertname]
    receivers:
      - name: nobody
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata:
  name: team
  namespace: default
spec:
  route:
    receiver: pager
    groupBy: [alertname]
    matchers:
      - name: severity
        value: critical
  receivers:
    - name: pager
      webhookConfigs:
        - url: http://pager.example.com/alerts
