{{/* The PrometheusRules. files/monitoring is a symbolic link to deploy/monitoring. `helm package` stores its content. */}}
{{- define "triad.alerts" }}
{{- if .Values.monitoring.alerts.enabled }}
{{- range concat (include "triad.operators" . | fromYaml | keys | sortAlpha) (list "operators" "resources") }}
{{- $path := printf "files/monitoring/%s.yaml" . }}
{{- $rule := $.Files.Get $path | required (printf "monitoring.alerts.enabled needs %s. Use a packaged chart, or a checkout with symbolic links" $path) | fromYaml }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $rule.metadata.name }}
  namespace: {{ $.Release.Namespace | quote }}
spec:
  {{- toYaml $rule.spec | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
