{{/* The PodMonitors. Takes the root context. */}}
{{- define "triad.podMonitors" }}
{{- $enabled := .Values.monitoring.podMonitors.enabled }}
{{- range $key, $operator := include "triad.operators" . | fromYaml }}
{{- $alerts := eq $key "prometheus" | ternary $.Values.monitoring.prometheusOperatorAlerts dict | default dict }}
{{- if or $enabled $alerts.job }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $operator }}
  namespace: {{ $.Release.Namespace | quote }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $operator }}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      # The namespace label of a series is that of the application, not of the operator.
      honorLabels: true
      {{- if $alerts.job }}
      relabelings:
        - targetLabel: job
          replacement: {{ quote $alerts.job }}
        - targetLabel: namespace
          replacement: {{ $alerts.namespace | default $.Release.Namespace | quote }}
      {{- end }}
{{- end }}
{{- end }}
{{- if and $enabled .Values.prometheus.enabled }}
{{- range $application := list "prometheus" "alertmanager" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $application }}
  namespace: {{ $.Release.Namespace | quote }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $application }}
  namespaceSelector:
    {{- with $.Values.watchNamespaces }}
    matchNames: {{ toJson . }}
    {{- else }}
    any: true
    {{- end }}
  {{- if eq $application "alertmanager" }}
  podTargetLabels: [alertmanager]
  {{- end }}
  podMetricsEndpoints:
    - port: web
    - port: reloader-web
{{- end }}
{{- end }}
{{- if and $enabled .Values.elasticsearch.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: elasticsearch-exporter
  namespace: {{ $.Release.Namespace | quote }}
spec:
  selector:
    matchLabels:
      triad.dev/beside: exporter
  namespaceSelector:
    {{- with $.Values.watchNamespaces }}
    matchNames: {{ toJson . }}
    {{- else }}
    any: true
    {{- end }}
  podMetricsEndpoints:
    - port: metrics
      relabelings:
        - targetLabel: managed_by
          replacement: triad
{{- end }}
{{- end }}
