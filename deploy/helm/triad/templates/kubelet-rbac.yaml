{{- /* deploy/prometheus/kube-prometheus.yaml gives the reason for each permission. */}}
{{- $flags := .Values.prometheus.flags | default dict }}
{{- $service := get $flags "kubelet-service" }}
{{- if and .Values.prometheus.enabled $service }}
{{- $grant := dict "root" . "operator" "prom-operator" "name" (printf "prom-operator-kubelet-%s" .Release.Namespace) }}
{{- $core := list "" }}
{{- $nodes := dict "apiGroups" $core "resources" (list "nodes") "verbs" (list "list" "watch") }}
{{- include "triad.grant" (merge (dict "rules" (list $nodes)) $grant) }}

{{- $names := list (base $service) }}
{{- $kinds := dig "kubelet-endpoints" true $flags | ternary (list "services" "endpoints") (list "services") }}
{{- $rules := list (dict "apiGroups" $core "resources" $kinds "resourceNames" $names "verbs" (list "get" "create" "patch")) }}
{{- if get $flags "kubelet-endpointslice" }}
{{- $rules = append $rules (dict "apiGroups" (list "discovery.k8s.io") "resources" (list "endpointslices") "verbs" (list "list" "create" "patch" "delete")) }}
{{- $rules = append $rules (dict "apiGroups" $core "resources" (list "services/finalizers") "resourceNames" $names "verbs" (list "update")) }}
{{- end }}
{{- include "triad.grant" (merge (dict "namespace" (dir $service) "rules" $rules) $grant) }}
{{- end }}
