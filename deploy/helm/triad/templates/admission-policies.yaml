{{- /* The guards of the roles in user-roles.yaml. docs/security.md explains each. */ -}}
{{- if .Values.userRoles.enabled }}
{{- $prefix := include "triad.tenancy.prefix" . }}
{{- $plurals := list }}
{{- $withChecks := list }}
{{- range $application, $_ := include "triad.operators" . | fromYaml }}
{{- $withTemplates := list (print $application "restores") (print $application "rehearsals") }}
{{- $plurals = concat $plurals (list (print $application "snapshots")) $withTemplates }}
{{- $withChecks = concat $withChecks $withTemplates }}
{{- if ne $application "prometheus" }}
{{- $withChecks = append $withChecks (print $application "clusters") }}
{{- end }}
{{- end }}

{{- if $plurals }}
---
{{ include "triad.tenancy.policy" (dict "root" . "name" "job-identity" "resources" (dict
  "data.triad.dev" (join ", " $plurals))) }}
    - name: fields
      expression: |-
        [
          {{- range list "destination.serviceAccountName" "destination.webIdentity" "jobs.podTemplate"
            "source.destination.serviceAccountName" "source.destination.webIdentity"
            "destination.volume" "source.destination.volume" }}
          dyn(object).spec.?{{ replace "." ".?" . }}.hasValue() ? 'spec.{{ . }}' : '',
          {{- end }}
          {{- /* Unlike S3, Azure and Google Cloud get a bearer token, which the endpoint could use. */}}
          {{- range list "destination" "source.destination" }}
          {{- $to := print "dyn(object).spec.?" (replace "." ".?" .) }}
          {{ $to }}.?endpoint.hasValue() && !{{ $to }}.?bucket.hasValue() ? 'spec.{{ . }}.endpoint' : '',
          {{- end }}
          {{- if .Values.prometheus.enabled }}
          {{- range list "serviceAccountName" "webIdentity" "volume" "endpoint" }}
          {{ include "triad.tenancy.items" (list "dyn(object).spec" "recovery.sources") }}
            .exists(item, has(item.destination.{{ . }}){{ if eq . "endpoint" }} && !has(item.destination.bucket){{ end }})
            ? 'spec.recovery.sources[].destination.{{ . }}' : '',
          {{- end }}
          {{- end }}
        ].filter(field, field != '')
  validations:
    # Whoever creates Jobs runs any pod too. An operator copies these fields from a schedule to the restore of a new cluster.
    - expression: |-
        size(variables.fields) == 0 ||
        authorizer.group('batch').resource('jobs').namespace(request.namespace).check('create').allowed() ||
        authorizer.group('').resource('pods').namespace(request.namespace).check('create').allowed()
      reason: Forbidden
      messageExpression: >-
        variables.fields.map(field, string(field)).join(', ') +
        ': a Job could use any ServiceAccount or PVC of this namespace for you. Remove the field, or ask for permission to
        create pods here.'
    # A template decides everything about the pods and Jobs of a new cluster.
    {{- range $application, $_ := include "triad.operators" . | fromYaml }}
    {{- $group := eq $application "prometheus" | ternary "monitoring.coreos.com" "data.triad.dev" }}
    {{- $clusters := eq $application "prometheus" | ternary "prometheuses" (print $application "clusters") }}
    - expression: |-
        request.resource.resource != '{{ $application }}restores' || variables.spec == null ||
        authorizer.group('{{ $group }}').resource('{{ $clusters }}').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a cluster for you. Have an editor of this namespace run the restore,
        or ask for permission to create {{ $clusters }}.{{ $group }} here.
    - expression: |-
        request.resource.resource != '{{ $application }}rehearsals' ||
        authorizer.group('{{ $group }}').resource('{{ $clusters }}').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a copy of the cluster for you. Have an editor of this namespace run the
        rehearsal, or ask for permission to create {{ $clusters }}.{{ $group }} here.
    {{- end }}
{{- $annotation := "triad.dev/rehearsal-check" }}
{{- $resources := dict "data.triad.dev" (join ", " $withChecks) }}
{{- if .Values.prometheus.enabled }}
{{- $_ := set $resources "monitoring.coreos.com" "prometheuses" }}
{{- end }}
---
{{ include "triad.tenancy.policy" (dict "root" . "name" "check-jobs" "annotation" $annotation "resources" $resources) }}
    - name: fields
      expression: |-
        [
          dyn(object).?spec.?check.hasValue() ? 'spec.check' : '',
          {{- range list "spec.rehearsal.check" "spec.template.rehearsal.check" }}
          {{- $check := print ".?" (replace "." ".?" .) }}
          dyn(object){{ $check }}.hasValue() &&
            dyn(object){{ $check }} != dyn(oldObject){{ $check }}
            ? '{{ . }}' : '',
          {{- end }}
          {{- $check := printf ".?metadata.?annotations[?'%s']" $annotation }}
          dyn(object){{ $check }}.hasValue() &&
            dyn(object){{ $check }} != dyn(oldObject){{ $check }}
            ? 'metadata.annotations[{{ $annotation }}]' : '',
        ].filter(field, field != '')
  validations:
    - expression: |-
        size(variables.fields) == 0 ||
        authorizer.group('batch').resource('jobs').namespace(request.namespace).check('create').allowed()
      reason: Forbidden
      messageExpression: >-
        variables.fields.map(field, string(field)).join(', ') +
        ': the operator would run this Job for you. Remove the check, or ask for permission to create Jobs in this
        namespace.'
{{- end }}

{{- if .Values.etcd.enabled }}
---
{{ include "triad.tenancy.policy" (dict "root" . "name" "certificates" "resources" (dict
  "data.triad.dev" "etcdclusters, etcdrestores, etcdrehearsals")) }}
    - name: sameCertificates
      expression: |-
        variables.spec.?tls == variables.oldSpec.?tls &&
        variables.spec.?clusterDomain == variables.oldSpec.?clusterDomain &&
        dyn(object).spec.?clusterName == dyn(oldObject).?spec.?clusterName
  validations:
    - expression: |-
        !variables.spec.?tls.?issuerRef.hasValue() || variables.sameCertificates ||
        authorizer.group('cert-manager.io').resource('certificates').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      messageExpression: >-
        variables.path + 'tls.issuerRef: the operator would request certificates for you. Remove the field and use
        tls.mode Own, or ask for permission to create certificates.cert-manager.io in this namespace.'
---
{{ include "triad.tenancy.policy" (dict "root" . "name" "import-clusters" "resources" (dict
  "data.triad.dev" "etcdclusters, etcdrestores, etcdrehearsals")) }}
    - name: endpoints
      expression: variables.spec.?importFrom.?endpoints.orValue(null)
    # The operator takes the template from a cluster, which was checked. Only an operator writes a rehearsal's status.
    - name: byOperator
      expression: |-
        request.kind.kind == 'EtcdRehearsal' && authorizer.requestResource.subresource('status').check('patch').allowed()
  validations:
    - expression: |-
        variables.endpoints == null || variables.byOperator ||
        variables.endpoints == variables.oldSpec.?importFrom.?endpoints.orValue(null) ||
        authorizer.group('').resource('secrets').check('get').allowed() ||
        authorizer.group('data.triad.dev').resource('etcdclusters').namespace(request.namespace)
        .name(dyn(object).metadata.name).check('import-clusters').allowed()
      reason: Forbidden
      messageExpression: >-
        variables.path + 'importFrom.endpoints: the operator would connect to these addresses for you, and change the
        members of the cluster there. Restore a snapshot instead, or ask for a RoleBinding to ClusterRole
        {{ $prefix }}.import-clusters.'
{{- end }}

{{- if .Values.elasticsearch.enabled }}
---
{{ include "triad.tenancy.policy" (dict "root" . "name" "storage-classes" "resources" (dict
  "enterprises.upmc.com" "elasticsearchclusters")) }}
    - name: createsClasses
      expression: |-
        !(variables.spec.?storage[?'storage-class-provisioner'].orValue(null) in [dyn(null), dyn('')]) &&
        variables.spec.?storage[?'storage-class'].orValue(null) in [dyn(null), dyn('')]
    - name: noNewClass
      expression: |-
        {{ include "triad.tenancy.items" (list "variables.spec" "zones") }}.all(zone,
          variables.spec.?storage == variables.oldSpec.?storage &&
          zone in {{ include "triad.tenancy.items" (list "variables.oldSpec" "zones") }})
  validations:
    - expression: |-
        !variables.createsClasses || variables.noNewClass ||
        authorizer.group('storage.k8s.io').resource('storageclasses').check('create').allowed()
      reason: Forbidden
      message: >-
        spec.storage.storage-class-provisioner: the operator would create a StorageClass for each zone. Name an
        existing class in spec.storage.storage-class, or ask for permission to create StorageClasses.
{{- end }}

{{- if .Values.prometheus.enabled }}
---
{{ include "triad.tenancy.policy" (dict "root" . "name" "select-namespaces" "resources" (dict
  "monitoring.coreos.com" "prometheuses, prometheusagents, alertmanagers, thanosrulers"
  "data.triad.dev" "prometheusrestores, prometheusrehearsals")) }}
    # A namespace selector and its object selector decide together what is copied. Without either, nothing is.
    - name: changed
      expression: |-
        ['serviceMonitor', 'podMonitor', 'probe', 'scrapeConfig', 'rule', 'alertmanagerConfig']
        .map(kind, [kind + 'NamespaceSelector', kind + 'Selector'])
        .filter(pair,
          pair.all(field, variables.spec[?field].orValue(null) != null) &&
          pair.exists(field, variables.spec[?field] != variables.oldSpec[?field]))
        .map(pair, pair[0])
    - name: fields
      expression: |-
        variables.changed.filter(field,
          variables.spec[field].?matchLabels[?'kubernetes.io/metadata.name'].orValue('') != request.namespace &&
          !{{ include "triad.tenancy.items" (list "variables.spec[field]" "matchExpressions") }}
            .exists(term, term.key == 'kubernetes.io/metadata.name' && term.operator == 'In' &&
              term.?values.orValue(null) == [request.namespace]))
    # The operator passes on only specs and templates that were checked. Only an operator writes a restore's status.
    # This is a variable because the cost limit allows two authorization checks in one expression.
    - name: byOperator
      expression: |-
        request.kind.kind in ['Prometheus', 'PrometheusRestore', 'PrometheusRehearsal'] &&
        authorizer.group('data.triad.dev').resource('prometheusrestores').subresource('status')
        .namespace(request.namespace).check('patch').allowed()
  validations:
    - expression: |-
        size(variables.fields) == 0 || variables.byOperator ||
        authorizer.group('').resource('secrets').check('get').allowed() ||
        authorizer.requestResource.check('select-namespaces').allowed()
      reason: Forbidden
      messageExpression: >-
        {{ include "triad.tenancy.fieldNames" . }} +
        ': the operator would copy Secrets or rules from other namespaces. Remove the field to select in this
        namespace only, or ask for a RoleBinding to ClusterRole {{ $prefix }}.select-namespaces.'
---
{{ include "triad.tenancy.policy" (dict "root" . "name" "scrape-namespaces" "resources" (dict
  "monitoring.coreos.com" "servicemonitors, podmonitors, probes, scrapeconfigs")) }}
    - name: fields
      expression: |-
        [
          {{- range list "namespaceSelector" "targets.ingress.namespaceSelector" }}
          variables.spec.?{{ replace "." ".?" . }}.?any.orValue(null) == true ||
          {{ include "triad.tenancy.items" (list "variables.spec" (print . ".matchNames")) }}
            .exists(name, name != request.namespace)
            ? '{{ . }}' : '',
          {{- end }}
          {{ include "triad.tenancy.items" (list "variables.spec" "kubernetesSDConfigs") }}
            .exists(item, item.?apiServer.orValue(null) in [dyn(null), dyn('')] && (
              item.role.lowerAscii() == 'node' || item.?namespaces.?ownNamespace.orValue(null) == true ||
              item.?namespaces.?names.orValue(null) != [request.namespace]))
            ? 'kubernetesSDConfigs[].namespaces' : '',
        ].filter(field, field != '')
  validations:
    - expression: |-
        size(variables.fields) == 0 ||
        authorizer.group('').resource('pods').check('list').allowed() ||
        authorizer.requestResource.check('scrape-namespaces').allowed()
      reason: Forbidden
      messageExpression: >-
        {{ include "triad.tenancy.fieldNames" . }} +
        ': a shared Prometheus would discover nodes or targets in other namespaces for you. Name only this
        namespace, or ask for a RoleBinding to ClusterRole {{ $prefix }}.scrape-namespaces.'
---
{{ include "triad.tenancy.policy" (dict "root" . "name" "use-server-credentials" "resources" (dict
  "monitoring.coreos.com" "servicemonitors, scrapeconfigs, alertmanagerconfigs")) }}
    - name: fields
      expression: |-
        {{- include "triad.tenancy.setFields" (list
          "endpoints[].bearerTokenFile"
          "endpoints[].tlsConfig.caFile" "endpoints[].tlsConfig.certFile" "endpoints[].tlsConfig.keyFile"
          "receivers[].pushoverConfigs[].tokenFile" "receivers[].pushoverConfigs[].userKeyFile"
          "receivers[].telegramConfigs[].botTokenFile"
          "fileSDConfigs" "dockerSDConfigs" "dockerSwarmSDConfigs" "consulSDConfigs" "nomadSDConfigs"
          "azureSDConfigs" "ec2SDConfigs" "gceSDConfigs" "lightSailSDConfigs" "openstackSDConfigs") | nindent 8 }}
  validations:
    - expression: |-
        size(variables.fields) == 0 ||
        authorizer.group('').resource('secrets').check('get').allowed() ||
        authorizer.requestResource.check('use-server-credentials').allowed()
      reason: Forbidden
      messageExpression: >-
        {{ include "triad.tenancy.fieldNames" . }} +
        ': a shared server could use its own files or identity for you. Remove the field (credentials can come from
        a Secret), or ask for a RoleBinding to ClusterRole {{ $prefix }}.use-server-credentials.'
---
{{ include "triad.tenancy.policy" (dict "root" . "name" "inline-tokens" "action" "Warn" "resources" (dict
  "monitoring.coreos.com" "prometheuses, prometheusagents, thanosrulers"
  "data.triad.dev" "prometheusrestores, prometheusrehearsals")) }}
    - name: fields
      expression: |-
        {{- include "triad.tenancy.setFields" (list
          "apiserverConfig.bearerToken" "remoteRead[].bearerToken" "remoteWrite[].bearerToken") | nindent 8 }}
  validations:
    - expression: size(variables.fields) == 0
      messageExpression: >-
        {{ include "triad.tenancy.fieldNames" . }} +
        ': everyone with the view role can read this token. Refer to a Secret in authorization.credentials instead.'
{{- end }}
{{- end }}
