{{/* Labels of every object. Takes the root context. */}}
{{- define "triad.labels" -}}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
app.kubernetes.io/part-of: triad
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The enabled operators, as YAML: the name of each Deployment by its key in the values. */}}
{{- define "triad.operators" -}}
{{- range $key, $name := dict "etcd" "etcd-operator" "elasticsearch" "es-operator" "prometheus" "prom-operator" }}
{{- if (index $.Values $key).enabled }}
{{ $key }}: {{ $name }}
{{- end }}
{{- end }}
{{- end }}

{{- define "triad.image" -}}
{{- if .Values.image.digest -}}
{{ .Values.image.repository }}@{{ .Values.image.digest }}
{{- else -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}
{{- end }}

{{/* A Role and its binding, or without a namespace a ClusterRole. Takes root, operator, name, namespace and rules. */}}
{{- define "triad.grant" -}}
{{- if dig "create" true (.root.Values.rbac | default dict) }}
{{- $kind := empty .namespace | ternary "ClusterRole" "Role" }}
{{- $labels := set (include "triad.labels" .root | fromYaml) "app.kubernetes.io/name" .operator }}
{{- $metadata := merge (pick . "name" "namespace") (dict "labels" $labels) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
  {{- toYaml .rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: {{ .name }}
subjects:
  - kind: ServiceAccount
    name: {{ .operator }}
    namespace: {{ .root.Release.Namespace | quote }}
{{- end }}
{{- end }}

{{/* Labels of PodMonitors and PrometheusRules. Takes the root context. */}}
{{- define "triad.monitoringLabels" -}}
{{ merge (dict) (.Values.monitoring.labels | default dict) (include "triad.labels" . | fromYaml) | toYaml }}
{{- end }}

{{/* Not empty if the cluster is known to lack the CRD. A plain `helm template` knows no kinds, not even Deployment. */}}
{{- define "triad.lacksPodMonitors" -}}
{{- with .Capabilities.APIVersions }}
{{- if and (.Has "apps/v1/Deployment") (not (.Has "monitoring.coreos.com/v1/PodMonitor")) }}true{{ end }}
{{- end }}
{{- end }}
