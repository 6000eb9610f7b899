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

{{/* A Role and its binding, or without a namespace a ClusterRole. Takes root, operator, name, namespace, rules, and a group to bind instead of the operator. */}}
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
  {{- if .group }}
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: {{ .group }}
  {{- else }}
  - kind: ServiceAccount
    name: {{ .operator }}
    namespace: {{ .root.Release.Namespace | quote }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
The labels by which Prometheus selects monitors and rules, as YAML. Takes the root context. The default is the label
`release`, if the servers that select in all namespaces agree on one, as that of kube-prometheus-stack does. Whoever
installs for some namespaces only may be unable to list the servers.
*/}}
{{- define "triad.monitoringLabels" -}}
{{- $labels := .Values.monitoring.labels | default dict }}
{{- $served := .Capabilities.APIVersions.Has "monitoring.coreos.com/v1/Prometheus" }}
{{- if and $served (not $labels) (not .Values.watchNamespaces) .Values.monitoring.podMonitors.enabled }}
{{- $releases := list }}
{{- range get (lookup "monitoring.coreos.com/v1" "Prometheus" "" "") "items" | default list }}
{{- if eq (toJson .spec.podMonitorNamespaceSelector) "{}" }}
{{- $releases = append $releases ((.spec.podMonitorSelector).matchLabels).release | compact | uniq }}
{{- end }}
{{- end }}
{{- if eq (len $releases) 1 }}
{{- $labels = dict "release" (first $releases) }}
{{- end }}
{{- end }}
{{- toYaml $labels }}
{{- end }}

{{/* The name of the ConfigMap of monitoring.yaml, and of its Role. */}}
{{- define "triad.monitoringName" -}}
{{ .Release.Name }}-monitoring
{{- end }}

{{/* The operator that reads this ConfigMap, if there is one. prom-operator is preferred, because it brings the CRDs. */}}
{{- define "triad.monitoringOperator" -}}
{{- if or (include "triad.alerts" .) (include "triad.podMonitors" .) }}
{{- include "triad.operators" . | fromYaml | values | sortAlpha | last | default "" }}
{{- end }}
{{- end }}
