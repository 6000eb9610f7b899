{{- /* Kubernetes aggregates view into edit, and edit into admin. docs/security.md explains what is omitted. */ -}}
{{- if .Values.userRoles.enabled }}
{{- if semverCompare "<1.30.0-0" .Capabilities.KubeVersion.Version }}
{{- fail (printf "userRoles.enabled: the user roles need ValidatingAdmissionPolicy (Kubernetes 1.30), but this is %s. Set userRoles.enabled=false, or pass --kube-version to helm template." .Capabilities.KubeVersion.Version) }}
{{- end }}
{{- $read := "get, list, watch" }}
{{- $write := "get, list, watch, create, update, patch, delete, deletecollection" }}

{{- range $role, $verbs := dict "view" $read "edit" $write }}
{{- $scale := ternary "get, update, patch" "get" (eq $role "edit") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "triad.tenancy.metadata" (list $ $role) }}
    rbac.authorization.k8s.io/aggregate-to-{{ $role }}: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  {{- if $.Values.etcd.enabled }}
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters, etcdsnapshots, etcdrestores, etcdrehearsals, etcdusers]
    verbs: [{{ $verbs }}]
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters/scale]
    verbs: [{{ $scale }}]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [{{ $verbs }}]
  - apiGroups: [etcd.coreos.com]
    resources: [clusters]
    verbs: [{{ $verbs }}]
  {{- end }}
  {{- if $.Values.elasticsearch.enabled }}
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchclusters, elasticsearchsnapshots, elasticsearchrestores, elasticsearchrehearsals, elasticsearchconfigs, elasticsearchusers]
    verbs: [{{ $verbs }}]
  {{- if eq $role "edit" }}
  # Not in view: its spec contains S3 keys and a password.
  - apiGroups: [enterprises.upmc.com]
    resources: [elasticsearchclusters]
    verbs: [{{ $verbs }}]
  {{- end }}
  {{- end }}
  {{- if $.Values.prometheus.enabled }}
  - apiGroups: [data.triad.dev]
    resources: [prometheussnapshots, prometheusrestores, prometheusrehearsals]
    verbs: [{{ $verbs }}]
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses, prometheusagents, alertmanagers, thanosrulers]
    verbs: [{{ $verbs }}]
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses/scale, prometheusagents/scale, alertmanagers/scale]
    verbs: [{{ $scale }}]
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, podmonitors, probes, scrapeconfigs, prometheusrules]
    verbs: [{{ $verbs }}]
  # Read-only: a receiver can send a shared Alertmanager's global credentials to any address.
  - apiGroups: [monitoring.coreos.com]
    resources: [alertmanagerconfigs]
    verbs: [{{ $read }}]
  {{- end }}
{{- end }}

{{- /* Classes are cluster-scoped, so a RoleBinding to view would not show them. They hold no secret. */}}
{{- $classes := list }}
{{- range $application, $_ := include "triad.operators" . | fromYaml }}
{{- $classes = append $classes (print $application "classes") }}
{{- end }}
{{- if $classes }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "triad.tenancy.metadata" (list . "read-classes") }}
rules:
  - apiGroups: [data.triad.dev]
    resources: [{{ join ", " $classes }}]
    verbs: [{{ $read }}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
{{ include "triad.tenancy.metadata" (list . "read-classes") }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "triad.tenancy.prefix" . }}.read-classes
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:authenticated
{{- end }}

{{- /* Not aggregated: a cluster administrator binds these. Only the admission policies check the custom verbs. */}}
{{- if .Values.prometheus.enabled }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "triad.tenancy.metadata" (list . "select-namespaces") }}
rules:
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses, prometheusagents, alertmanagers, thanosrulers]
    verbs: [select-namespaces]
  - apiGroups: [data.triad.dev]
    resources: [prometheusrestores, prometheusrehearsals]
    verbs: [select-namespaces]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "triad.tenancy.metadata" (list . "scrape-namespaces") }}
rules:
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, podmonitors, probes, scrapeconfigs]
    verbs: [scrape-namespaces]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "triad.tenancy.metadata" (list . "use-server-credentials") }}
rules:
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, scrapeconfigs, alertmanagerconfigs]
    verbs: [use-server-credentials]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "triad.tenancy.metadata" (list . "edit-alertmanagerconfigs") }}
rules:
  - apiGroups: [monitoring.coreos.com]
    resources: [alertmanagerconfigs]
    verbs: [{{ $write }}]
{{- end }}
{{- if .Values.etcd.enabled }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
{{ include "triad.tenancy.metadata" (list . "import-clusters") }}
rules:
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters]
    verbs: [import-clusters]
{{- end }}
{{- end }}
