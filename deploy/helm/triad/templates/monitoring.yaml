{{- /*
Helm cannot create an object whose CRD comes later, and must not replace one that it does not own. Those go into a
ConfigMap, from which an operator creates them. The ConfigMap has an empty entry for each of the others.
*/}}
{{- with $operator := include "triad.monitoringOperator" . }}
{{- $data := dict }}
{{- $labels := merge (include "triad.monitoringLabels" $ | fromYaml) (include "triad.labels" $ | fromYaml) }}
{{- range print (include "triad.alerts" $) (include "triad.podMonitors" $) | splitList "\n---\n" | rest }}
{{- $object := fromYaml . }}
{{- $_ := set $object.metadata "labels" $labels }}
{{- $name := $object.metadata.name }}
{{- $direct := $.Capabilities.APIVersions.Has (print $object.apiVersion "/" $object.kind) }}
{{- if $direct }}
{{- with lookup $object.apiVersion $object.kind $.Release.Namespace $name }}
{{- $direct = eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name }}
{{- end }}
{{- else if and (eq $name "prom-operator") ($.Values.monitoring.prometheusOperatorAlerts).job }}
{{- /* The job implies the CRD. A plain `helm template` knows no kinds, not even Deployment. */}}
{{- $direct = not ($.Capabilities.APIVersions.Has "apps/v1/Deployment") }}
{{- end }}
{{- $_ := set $data (print $object.kind "." $name) ($direct | ternary "" (toJson $object)) }}
{{- if $direct }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "triad.monitoringName" $ }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "triad.labels" $ | nindent 4 }}
data:
  {{- toYaml $data | nindent 2 }}

{{- $name := include "triad.monitoringName" $ }}
{{- $read := dict "apiGroups" (list "") "resources" (list "configmaps") "resourceNames" (list $name) "verbs" (list "get") }}
{{- /* The last verb is the grant of the admission policy scrape-namespaces. */}}
{{- $verbs := list "list" "create" "patch" "delete" "scrape-namespaces" }}
{{- $write := dict "apiGroups" (list "monitoring.coreos.com") "resources" (list "podmonitors" "prometheusrules") "verbs" $verbs }}
{{- include "triad.grant" (dict "root" $ "operator" $operator "name" $name "namespace" $.Release.Namespace "rules" (list $read $write)) }}
{{- end }}
