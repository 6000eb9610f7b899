{{- if and .Values.monitoring.podMonitors.enabled (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1/PodMonitor") }}
{{- range $operator := include "triad.operators" . | fromYaml }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $operator }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "triad.monitoringLabels" $ | nindent 4 }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $operator }}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      # The namespace label of a series is that of the application, not of the operator.
      honorLabels: true
{{- end }}
{{- if .Values.prometheus.enabled }}
{{- range $application := list "prometheus" "alertmanager" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $application }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "triad.monitoringLabels" $ | nindent 4 }}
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
{{- end }}
