# Generated from the Helm chart by `python -m tests.integration.tenancy.chart`. Do not edit.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: postgres-example.job-identity
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [example.triad.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [postgressnapshots, postgresrestores, postgresrehearsals]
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
        request.resource.resource != 'postgresrestores' || variables.spec == null ||
        authorizer.group('example.triad.dev').resource('postgresclusters').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a cluster for you. Have an editor of this namespace run the restore,
        or ask for permission to create postgresclusters.example.triad.dev here.
    - expression: |-
        request.resource.resource != 'postgresrehearsals' ||
        authorizer.group('example.triad.dev').resource('postgresclusters').namespace(request.namespace)
        .check('create').allowed()
      reason: Forbidden
      message: >-
        spec.template: the operator would create a copy of the cluster for you. Have an editor of this namespace run the
        rehearsal, or ask for permission to create postgresclusters.example.triad.dev here.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: postgres-example.check-jobs
  labels:
    app.kubernetes.io/part-of: triad
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [example.triad.dev]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: [postgresrestores, postgresrehearsals, postgresclusters]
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
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: postgres-example.job-identity
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: postgres-example.job-identity
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: postgres-example.check-jobs
  labels:
    app.kubernetes.io/part-of: triad
spec:
  policyName: postgres-example.check-jobs
  validationActions: [Deny]
