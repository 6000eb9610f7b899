{{- range $key, $operator := include "triad.operators" . | fromYaml }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $operator }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    app.kubernetes.io/name: {{ $operator }}
    {{- include "triad.labels" $ | nindent 4 }}

{{- $leases := dict "apiGroups" (list "coordination.k8s.io") "resources" (list "leases") "verbs" (list "get" "create" "patch") }}
{{- include "triad.grant" (dict "root" $ "operator" $operator "name" $operator "namespace" $.Release.Namespace "rules" (list $leases)) }}

{{- /* Lets `triad status` and `triad report` tell every user whether the operator runs. */}}
{{- $lease := printf "%s.triad.dev" (replace "prom-" "prometheus-" $operator) }}
{{- $read := dict "apiGroups" (list "coordination.k8s.io") "resources" (list "leases") "resourceNames" (list $lease) "verbs" (list "get" "list" "watch") }}
{{- include "triad.grant" (dict "root" $ "operator" $operator "name" (printf "%s-lease-reader" $operator) "namespace" $.Release.Namespace "rules" (list $read) "group" "system:authenticated") }}

{{- /* Names outside the release's namespace include it, so that releases do not collide. */}}
{{- $name := printf "%s-%s" $operator $.Release.Namespace }}
{{- $rbac := $.Files.Get (printf "files/rbac/%s.yaml" $key) | fromYaml }}
{{- range $.Values.watchNamespaces }}
{{- $rules := concat $rbac.namespaced ($rbac.roleOnly | default list) }}
{{- include "triad.grant" (dict "root" $ "operator" $operator "name" $name "namespace" . "rules" $rules) }}
{{- end }}

{{- if or $.Values.crds.install (not $.Values.watchNamespaces) }}
{{- $crds := dict "apiGroups" (list "apiextensions.k8s.io") "resources" (list "customresourcedefinitions") }}
{{- $onAll := $.Values.crds.install | ternary (list "create" "list" "watch") (list "list" "watch") }}
{{- $onOwn := $.Values.crds.install | ternary (list "get" "patch") (list "get") }}
{{- $rules := list (merge (dict "verbs" $onAll) $crds) (merge (dict "verbs" $onOwn "resourceNames" $rbac.crds) $crds) }}
{{- if not $.Values.watchNamespaces }}
{{- $rules = concat $rules $rbac.clusterScoped $rbac.namespaced }}
{{- end }}
{{- include "triad.grant" (dict "root" $ "operator" $operator "name" $name "rules" $rules) }}
{{- end }}
{{- end }}
