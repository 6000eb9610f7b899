# Values for the chart kube-prometheus-stack, in addition to your own. See docs/prometheus/kube-prometheus-stack.md.
prometheusOperator:
  # Removes the operator's Deployment, Service, ServiceMonitor, RBAC objects and admission webhooks.
  # Leave kubeletService.enabled and defaultRules.rules.prometheusOperator as they are: they also control the alerts
  # KubeletDown and PrometheusOperator*, which keep working.
  enabled: false
