# Generated from the Helm chart by `python -m tests.integration.tenancy.chart`. Do not edit.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.job-identity
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [data.triad.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [elasticsearchsnapshots, elasticsearchrestores, elasticsearchrehearsals, etcdsnapshots, etcdrestores, etcdrehearsals, prometheussnapshots, prometheusrestores, prometheusrehearsals]
  matchConditions:
    - name: spec-changed
      expression: has(object.spec) && (oldObject == null || object.?spec != oldObject.?spec)
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
    - name: fields
      expression: |-
        [
          dyn(object).spec.?destination.?serviceAccountName.hasValue() ? 'spec.destination.serviceAccountName' : '',
          dyn(object).spec.?destination.?webIdentity.hasValue() ? 'spec.destination.webIdentity' : '',
          dyn(object).spec.?jobs.?podTemplate.hasValue() ? 'spec.jobs.podTemplate' : '',
          dyn(object).spec.?source.?destination.?serviceAccountName.hasValue() ? 'spec.source.destination.serviceAccountName' : '',
          dyn(object).spec.?source.?destination.?webIdentity.hasValue() ? 'spec.source.destination.webIdentity' : '',
          dyn(object).spec.?destination.?volume.hasValue() ? 'spec.destination.volume' : '',
          dyn(object).spec.?source.?destination.?volume.hasValue() ? 'spec.source.destination.volume' : '',
          dyn(object).spec.?destination.?endpoint.hasValue() && !dyn(object).spec.?destination.?bucket.hasValue() ? 'spec.destination.endpoint' : '',
          dyn(object).spec.?source.?destination.?endpoint.hasValue() && !dyn(object).spec.?source.?destination.?bucket.hasValue() ? 'spec.source.destination.endpoint' : '',
          (dyn(object).spec.?recovery.?sources.orValue(null) == null ? [] : dyn(object).spec.recovery.sources)
            .exists(item, has(item.destination.serviceAccountName))
            ? 'spec.recovery.sources[].destination.serviceAccountName' : '',
          (dyn(object).spec.?recovery.?sources.orValue(null) == null ? [] : dyn(object).spec.recovery.sources)
            .exists(item, has(item.destination.webIdentity))
            ? 'spec.recovery.sources[].destination.webIdentity' : '',
          (dyn(object).spec.?recovery.?sources.orValue(null) == null ? [] : dyn(object).spec.recovery.sources)
            .exists(item, has(item.destination.volume))
            ? 'spec.recovery.sources[].destination.volume' : '',
          (dyn(object).spec.?recovery.?sources.orValue(null) == null ? [] : dyn(object).spec.recovery.sources)
            .exists(item, has(item.destination.endpoint) && !has(item.destination.bucket))
            ? 'spec.recovery.sources[].destination.endpoint' : '',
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
    - expression: |-
        request.resource.resource != 'elasticsearchrestores' || variables.spec == null ||
        authorizer.group('data.triad.dev').resource('elasticsearchclusters').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a cluster for you. Have an editor of this namespace run the restore,
        or ask for permission to create elasticsearchclusters.data.triad.dev here.
    - expression: |-
        request.resource.resource != 'elasticsearchrehearsals' ||
        authorizer.group('data.triad.dev').resource('elasticsearchclusters').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a copy of the cluster for you. Have an editor of this namespace run the
        rehearsal, or ask for permission to create elasticsearchclusters.data.triad.dev here.
    - expression: |-
        request.resource.resource != 'etcdrestores' || variables.spec == null ||
        authorizer.group('data.triad.dev').resource('etcdclusters').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a cluster for you. Have an editor of this namespace run the restore,
        or ask for permission to create etcdclusters.data.triad.dev here.
    - expression: |-
        request.resource.resource != 'etcdrehearsals' ||
        authorizer.group('data.triad.dev').resource('etcdclusters').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a copy of the cluster for you. Have an editor of this namespace run the
        rehearsal, or ask for permission to create etcdclusters.data.triad.dev here.
    - expression: |-
        request.resource.resource != 'prometheusrestores' || variables.spec == null ||
        authorizer.group('monitoring.coreos.com').resource('prometheuses').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a cluster for you. Have an editor of this namespace run the restore,
        or ask for permission to create prometheuses.monitoring.coreos.com here.
    - expression: |-
        request.resource.resource != 'prometheusrehearsals' ||
        authorizer.group('monitoring.coreos.com').resource('prometheuses').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a copy of the cluster for you. Have an editor of this namespace run the
        rehearsal, or ask for permission to create prometheuses.monitoring.coreos.com here.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.check-jobs
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [data.triad.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [elasticsearchrestores, elasticsearchrehearsals, elasticsearchclusters, etcdrestores, etcdrehearsals, etcdclusters, prometheusrestores, prometheusrehearsals]
      - apiGroups: [monitoring.coreos.com]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [prometheuses]
  matchConditions:
    - name: spec-changed
      expression: |-
        object.?spec != oldObject.?spec ||
        dyn(object).metadata.?annotations[?'triad.dev/rehearsal-check'].hasValue()
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
    - name: fields
      expression: |-
        [
          dyn(object).?spec.?check.hasValue() ? 'spec.check' : '',
          dyn(object).?spec.?rehearsal.?check.hasValue() &&
            dyn(object).?spec.?rehearsal.?check != dyn(oldObject).?spec.?rehearsal.?check
            ? 'spec.rehearsal.check' : '',
          dyn(object).?spec.?template.?rehearsal.?check.hasValue() &&
            dyn(object).?spec.?template.?rehearsal.?check != dyn(oldObject).?spec.?template.?rehearsal.?check
            ? 'spec.template.rehearsal.check' : '',
          dyn(object).?metadata.?annotations[?'triad.dev/rehearsal-check'].hasValue() &&
            dyn(object).?metadata.?annotations[?'triad.dev/rehearsal-check'] != dyn(oldObject).?metadata.?annotations[?'triad.dev/rehearsal-check']
            ? 'metadata.annotations[triad.dev/rehearsal-check]' : '',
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
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.certificates
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [data.triad.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [etcdclusters, etcdrestores, etcdrehearsals]
  matchConditions:
    - name: spec-changed
      expression: has(object.spec) && (oldObject == null || object.?spec != oldObject.?spec)
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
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
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.import-clusters
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [data.triad.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [etcdclusters, etcdrestores, etcdrehearsals]
  matchConditions:
    - name: spec-changed
      expression: has(object.spec) && (oldObject == null || object.?spec != oldObject.?spec)
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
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
        triad.import-clusters.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.storage-classes
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [enterprises.upmc.com]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [elasticsearchclusters]
  matchConditions:
    - name: spec-changed
      expression: has(object.spec) && (oldObject == null || object.?spec != oldObject.?spec)
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
    - name: createsClasses
      expression: |-
        !(variables.spec.?storage[?'storage-class-provisioner'].orValue(null) in [dyn(null), dyn('')]) &&
        variables.spec.?storage[?'storage-class'].orValue(null) in [dyn(null), dyn('')]
    - name: noNewClass
      expression: |-
        (variables.spec.?zones.orValue(null) == null ? [] : variables.spec.zones).all(zone,
          variables.spec.?storage == variables.oldSpec.?storage &&
          zone in (variables.oldSpec.?zones.orValue(null) == null ? [] : variables.oldSpec.zones))
  validations:
    - expression: |-
        !variables.createsClasses || variables.noNewClass ||
        authorizer.group('storage.k8s.io').resource('storageclasses').check('create').allowed()
      reason: Forbidden
      message: >-
        spec.storage.storage-class-provisioner: the operator would create a StorageClass for each zone. Name an
        existing class in spec.storage.storage-class, or ask for permission to create StorageClasses.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.select-namespaces
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [data.triad.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [prometheusrestores, prometheusrehearsals]
      - apiGroups: [monitoring.coreos.com]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [prometheuses, prometheusagents, alertmanagers, thanosrulers]
  matchConditions:
    - name: spec-changed
      expression: has(object.spec) && (oldObject == null || object.?spec != oldObject.?spec)
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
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
          !(variables.spec[field].?matchExpressions.orValue(null) == null ? [] : variables.spec[field].matchExpressions)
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
        variables.fields.map(field, variables.path + string(field)).join(', ') +
        ': the operator would copy Secrets or rules from other namespaces. Remove the field to select in this
        namespace only, or ask for a RoleBinding to ClusterRole triad.select-namespaces.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.scrape-namespaces
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [monitoring.coreos.com]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [servicemonitors, podmonitors, probes, scrapeconfigs]
  matchConditions:
    - name: spec-changed
      expression: has(object.spec) && (oldObject == null || object.?spec != oldObject.?spec)
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
    - name: fields
      expression: |-
        [
          variables.spec.?namespaceSelector.?any.orValue(null) == true ||
          (variables.spec.?namespaceSelector.?matchNames.orValue(null) == null ? [] : variables.spec.namespaceSelector.matchNames)
            .exists(name, name != request.namespace)
            ? 'namespaceSelector' : '',
          variables.spec.?targets.?ingress.?namespaceSelector.?any.orValue(null) == true ||
          (variables.spec.?targets.?ingress.?namespaceSelector.?matchNames.orValue(null) == null ? [] : variables.spec.targets.ingress.namespaceSelector.matchNames)
            .exists(name, name != request.namespace)
            ? 'targets.ingress.namespaceSelector' : '',
          (variables.spec.?kubernetesSDConfigs.orValue(null) == null ? [] : variables.spec.kubernetesSDConfigs)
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
        variables.fields.map(field, variables.path + string(field)).join(', ') +
        ': a shared Prometheus would discover nodes or targets in other namespaces for you. Name only this
        namespace, or ask for a RoleBinding to ClusterRole triad.scrape-namespaces.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.use-server-credentials
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [monitoring.coreos.com]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [servicemonitors, scrapeconfigs, alertmanagerconfigs]
  matchConditions:
    - name: spec-changed
      expression: has(object.spec) && (oldObject == null || object.?spec != oldObject.?spec)
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
    - name: fields
      expression: |-
        [
          (variables.spec.?endpoints.orValue(null) == null ? [] : variables.spec.endpoints)
            .exists(item, !(item.?bearerTokenFile.orValue(null) in [dyn(null), dyn(''), dyn([])]))
            ? 'endpoints[].bearerTokenFile' : '',
          (variables.spec.?endpoints.orValue(null) == null ? [] : variables.spec.endpoints)
            .exists(item, !(item.?tlsConfig.?caFile.orValue(null) in [dyn(null), dyn(''), dyn([])]))
            ? 'endpoints[].tlsConfig.caFile' : '',
          (variables.spec.?endpoints.orValue(null) == null ? [] : variables.spec.endpoints)
            .exists(item, !(item.?tlsConfig.?certFile.orValue(null) in [dyn(null), dyn(''), dyn([])]))
            ? 'endpoints[].tlsConfig.certFile' : '',
          (variables.spec.?endpoints.orValue(null) == null ? [] : variables.spec.endpoints)
            .exists(item, !(item.?tlsConfig.?keyFile.orValue(null) in [dyn(null), dyn(''), dyn([])]))
            ? 'endpoints[].tlsConfig.keyFile' : '',
          (variables.spec.?receivers.orValue(null) == null ? [] : variables.spec.receivers)
            .exists(item, (item.?pushoverConfigs.orValue(null) == null ? [] : item.pushoverConfigs)
            .exists(item, !(item.?tokenFile.orValue(null) in [dyn(null), dyn(''), dyn([])])))
            ? 'receivers[].pushoverConfigs[].tokenFile' : '',
          (variables.spec.?receivers.orValue(null) == null ? [] : variables.spec.receivers)
            .exists(item, (item.?pushoverConfigs.orValue(null) == null ? [] : item.pushoverConfigs)
            .exists(item, !(item.?userKeyFile.orValue(null) in [dyn(null), dyn(''), dyn([])])))
            ? 'receivers[].pushoverConfigs[].userKeyFile' : '',
          (variables.spec.?receivers.orValue(null) == null ? [] : variables.spec.receivers)
            .exists(item, (item.?telegramConfigs.orValue(null) == null ? [] : item.telegramConfigs)
            .exists(item, !(item.?botTokenFile.orValue(null) in [dyn(null), dyn(''), dyn([])])))
            ? 'receivers[].telegramConfigs[].botTokenFile' : '',
          !(variables.spec.?fileSDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'fileSDConfigs' : '',
          !(variables.spec.?dockerSDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'dockerSDConfigs' : '',
          !(variables.spec.?dockerSwarmSDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'dockerSwarmSDConfigs' : '',
          !(variables.spec.?consulSDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'consulSDConfigs' : '',
          !(variables.spec.?nomadSDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'nomadSDConfigs' : '',
          !(variables.spec.?azureSDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'azureSDConfigs' : '',
          !(variables.spec.?ec2SDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'ec2SDConfigs' : '',
          !(variables.spec.?gceSDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'gceSDConfigs' : '',
          !(variables.spec.?lightSailSDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'lightSailSDConfigs' : '',
          !(variables.spec.?openstackSDConfigs.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'openstackSDConfigs' : '',
        ].filter(field, field != '')
  validations:
    - expression: |-
        size(variables.fields) == 0 ||
        authorizer.group('').resource('secrets').check('get').allowed() ||
        authorizer.requestResource.check('use-server-credentials').allowed()
      reason: Forbidden
      messageExpression: >-
        variables.fields.map(field, variables.path + string(field)).join(', ') +
        ': a shared server could use its own files or identity for you. Remove the field (credentials can come from
        a Secret), or ask for a RoleBinding to ClusterRole triad.use-server-credentials.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.inline-tokens
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [data.triad.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [prometheusrestores, prometheusrehearsals]
      - apiGroups: [monitoring.coreos.com]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [prometheuses, prometheusagents, thanosrulers]
  matchConditions:
    - name: spec-changed
      expression: has(object.spec) && (oldObject == null || object.?spec != oldObject.?spec)
  variables:
    - name: path
      expression: "request.kind.kind.matches('(Restore|Rehearsal)$') ? 'spec.template.' : 'spec.'"
    - name: spec
      expression: "variables.path == 'spec.' ? dyn(object).spec : dyn(object).spec.?template.orValue(null)"
    - name: oldSpec
      expression: "(variables.path == 'spec.' ? dyn(oldObject).?spec : dyn(oldObject).?spec.?template).orValue(null)"
    - name: fields
      expression: |-
        [
          !(variables.spec.?apiserverConfig.?bearerToken.orValue(null) in [dyn(null), dyn(''), dyn([])])
            ? 'apiserverConfig.bearerToken' : '',
          (variables.spec.?remoteRead.orValue(null) == null ? [] : variables.spec.remoteRead)
            .exists(item, !(item.?bearerToken.orValue(null) in [dyn(null), dyn(''), dyn([])]))
            ? 'remoteRead[].bearerToken' : '',
          (variables.spec.?remoteWrite.orValue(null) == null ? [] : variables.spec.remoteWrite)
            .exists(item, !(item.?bearerToken.orValue(null) in [dyn(null), dyn(''), dyn([])]))
            ? 'remoteWrite[].bearerToken' : '',
        ].filter(field, field != '')
  validations:
    - expression: size(variables.fields) == 0
      messageExpression: >-
        variables.fields.map(field, variables.path + string(field)).join(', ') +
        ': everyone with the view role can read this token. Refer to a Secret in authorization.credentials instead.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.job-identity
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: triad.job-identity
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.check-jobs
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: triad.check-jobs
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.certificates
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: triad.certificates
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.import-clusters
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: triad.import-clusters
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.storage-classes
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: triad.storage-classes
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.select-namespaces
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: triad.select-namespaces
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.scrape-namespaces
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: triad.scrape-namespaces
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.use-server-credentials
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: triad.use-server-credentials
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.inline-tokens
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: triad.inline-tokens
  validationActions: [Warn]
