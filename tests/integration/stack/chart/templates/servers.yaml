apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: stack, namespace: {{ .Release.Namespace }}}
spec:
  podMonitorSelector: {matchLabels: {release: {{ .Release.Name }}}}
  podMonitorNamespaceSelector: {}
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata: {name: stack, namespace: {{ .Release.Namespace }}}
spec: {replicas: 1}
---
apiVersion: v1
kind: Secret
metadata: {name: alertmanager-stack, namespace: {{ .Release.Namespace }}}
data:
  alertmanager.yaml: {{ toYaml .Values.alertmanager.config | b64enc }}
