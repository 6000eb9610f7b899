{{/* Prefix of the user roles and policies. A namespace has no dots, so no two releases share a prefix. */}}
{{- define "triad.tenancy.prefix" -}}
triad.{{ .Release.Namespace }}.{{ .Release.Name }}
{{- end }}

{{/* Metadata of a role, policy or binding. Takes (list root suffix). Further labels may follow. */}}
{{- define "triad.tenancy.metadata" -}}
metadata:
  name: {{ include "triad.tenancy.prefix" (first .) }}.{{ last . }}
  labels:
    {{- include "triad.labels" (first .) | nindent 4 }}
{{- end }}

{{/*
A binding, and its policy up to the variables `spec` and `oldSpec` (of a restore or rehearsal: its template). Further
variables and the validations follow. Takes root, name, resources (plurals by API group), and optionally action and an
annotation that counts as part of the spec.

Policies ignore watchNamespaces: aggregated roles apply in every namespace, where another operator may be at work.
*/}}
{{- define "triad.tenancy.policy" -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
{{ include "triad.tenancy.metadata" (list .root .name) }}
spec:
  policyName: {{ include "triad.tenancy.prefix" .root }}.{{ .name }}
  validationActions: [{{ .action | default "Deny" }}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
{{ include "triad.tenancy.metadata" (list .root .name) }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      {{- range $group, $plurals := .resources }}
      - apiGroups: [{{ $group }}]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [{{ $plurals }}]
      {{- end }}
  matchConditions:
    - name: spec-changed
      {{- with .annotation }}
      expression: |-
        object.?spec != oldObject.?spec ||
        dyn(object).metadata.?annotations[?'{{ . }}'].hasValue()
      {{- else }}
      expression: has(object.spec) && (oldObject == null || object.?spec != oldObject.?spec)
      {{- end }}
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
{{- end }}

{{/* CEL: the list at a dotted path, empty if it is absent or null. Takes (list expression path). */}}
{{- define "triad.tenancy.items" -}}
({{ first . }}.?{{ last . | replace "." ".?" }}.orValue(null) == null ? [] : {{ first . }}.{{ last . }})
{{- end }}

{{/* CEL: whether a string or list at a path such as a[].b.c is not empty. Takes (list expression path). */}}
{{- define "triad.tenancy.isSet" -}}
{{- $steps := splitList "[]." (last .) -}}
{{- if rest $steps -}}
{{ include "triad.tenancy.items" (list (first .) (first $steps)) }}
  .exists(item, {{ include "triad.tenancy.isSet" (list "item" (join "[]." (rest $steps))) }})
{{- else -}}
!({{ first . }}.?{{ last . | replace "." ".?" }}.orValue(null) in [dyn(null), dyn(''), dyn([])])
{{- end -}}
{{- end }}

{{/* CEL: those of the given paths that are set in the spec. */}}
{{- define "triad.tenancy.setFields" -}}
[
{{- range . }}
  {{- include "triad.tenancy.isSet" (list "variables.spec" .) | nindent 2 }}
    ? '{{ . }}' : '',
{{- end }}
].filter(field, field != '')
{{- end }}

{{/* CEL: the variable `fields`, as the start of a message. */}}
{{- define "triad.tenancy.fieldNames" -}}
variables.fields.map(field, variables.path + string(field)).join(', ')
{{- end }}
