# Installs the Prometheus operator for all namespaces: kubectl apply -f deployment.yaml
# The operator creates its CRDs when it starts.
apiVersion: v1
kind: Namespace
metadata:
  name: triad-system
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.prom-operator
  labels:
    app.kubernetes.io/name: prom-operator
spec:
  failurePolicy: Ignore
  matchConstraints:
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: In, values: [triad-system, default]}
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [namespaces]
        resourceNames: [triad-system]
      - apiGroups: [coordination.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [leases]
        resourceNames: [prometheus-operator.triad.dev]
  validations:
    # `kubectl delete -f` of this file must not take the other operators with it.
    - expression: request.kind.kind != 'Namespace'
      reason: Forbidden
      message: Namespace triad-system is kept, because triad's operators share it. Delete it after you have uninstalled them all.
    # An installation in the other namespace loses the ClusterRoleBinding to this one. Without its Lease, it also stops
    # calling the applications.
    - expression: >-
        request.kind.kind != 'Lease' ||
        authorizer.group('monitoring.coreos.com').resource('prometheuses').check('list').allowed()
      reason: Forbidden
      message: The ClusterRoleBinding prom-operator belongs to an installation in another namespace. Delete this Deployment.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.prom-operator
  labels:
    app.kubernetes.io/name: prom-operator
spec:
  policyName: triad.prom-operator
  validationActions: [Deny]
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prom-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: prom-operator
  labels:
    app.kubernetes.io/name: prom-operator
rules:
  # Install the operator's CRDs. RBAC cannot restrict create to resourceNames.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [create, list, watch]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames:
      - prometheuses.monitoring.coreos.com
      - prometheusagents.monitoring.coreos.com
      - servicemonitors.monitoring.coreos.com
      - podmonitors.monitoring.coreos.com
      - probes.monitoring.coreos.com
      - scrapeconfigs.monitoring.coreos.com
      - prometheusrules.monitoring.coreos.com
      - alertmanagers.monitoring.coreos.com
      - thanosrulers.monitoring.coreos.com
      - alertmanagerconfigs.monitoring.coreos.com
      - prometheussnapshots.data.triad.dev
      - prometheusrestores.data.triad.dev
      - prometheusrehearsals.data.triad.dev
      - prometheusclasses.data.triad.dev
    verbs: [get, patch]
  # Watch the workload resources and the configuration resources that they select.
  - apiGroups: [monitoring.coreos.com]
    resources:
      - prometheuses
      - prometheusagents
      - alertmanagers
      - thanosrulers
      - servicemonitors
      - podmonitors
      - probes
      - scrapeconfigs
      - prometheusrules
      - alertmanagerconfigs
    verbs: [get, list, watch]
  # Write status, including the reason why a monitor or rule was skipped.
  - apiGroups: [monitoring.coreos.com]
    resources:
      - prometheuses/status
      - prometheusagents/status
      - alertmanagers/status
      - thanosrulers/status
      - servicemonitors/status
      - podmonitors/status
      - probes/status
      - scrapeconfigs/status
      - prometheusrules/status
      - alertmanagerconfigs/status
    verbs: [patch]
  - apiGroups: [data.triad.dev]
    resources: [prometheussnapshots, prometheusrestores]
    verbs: [get, list, watch, patch]
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses, prometheusagents, alertmanagers, thanosrulers]
    verbs: [patch]
  - apiGroups: [data.triad.dev]
    resources: [prometheussnapshots/status, prometheusrestores/status]
    verbs: [patch]
  # A restore populates the volumes and then creates the Prometheus resource.
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses]
    verbs: [create]
  # A Prometheus with an optional restore creates the restore. A clone deletes that of its last refresh.
  - apiGroups: [data.triad.dev]
    resources: [prometheusrestores]
    verbs: [create, delete]
  # A Prometheus gets the schedules of its class.
  - apiGroups: [data.triad.dev]
    resources: [prometheussnapshots]
    verbs: [create, delete]
  # Required to set owner references when the OwnerReferencesPermissionEnforcement admission plugin is enabled.
  - apiGroups: [monitoring.coreos.com]
    resources:
      - prometheuses/finalizers
      - prometheusagents/finalizers
      - alertmanagers/finalizers
      - thanosrulers/finalizers
    verbs: [update]
  - apiGroups: [data.triad.dev]
    resources: [prometheussnapshots/finalizers, prometheusrestores/finalizers]
    verbs: [update]
  # Manage owned objects. Monitors can refer to Secrets and ConfigMaps of any name in any namespace.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]  # delete: only for that plugin, to change owners
  # Explain a monitor without targets, and tell it from one whose workload is scaled to zero. These are never watched.
  - apiGroups: [apps]
    resources: [deployments, daemonsets, replicasets]
    verbs: [list]
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [list]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list]
  # Manage the optional disruption budgets, and find those of others that select the same pods.
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  # Run scheduled and on-demand snapshots, restores, and the copies of a volume move.
  - apiGroups: [batch]
    resources: [jobs, cronjobs]
    verbs: [get, list, watch, create, patch, delete]
  # Annotate pods so that the kubelet refreshes their configuration immediately, and delete those that block a rollout
  # or cannot write, or must stop for a volume move or for rebalancing.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  # Used only for a dry run: would a rollout's new pod be admitted? RBAC cannot restrict a verb to dry runs.
  - apiGroups: [""]
    resources: [pods]
    verbs: [create]
  # Expand PVCs if their StorageClass allows it, create PVCs for a restore, and replace them in a volume move.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  # Find out whether a replica that shares its node with all others could run elsewhere.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  # Namespace selectors match the labels of namespaces.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list, watch]
  # Apply classes, which select namespaces by label. Without these permissions, everything else works.
  - apiGroups: [data.triad.dev]
    resources: [prometheusclasses]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev]
    resources: [prometheusclasses/status]
    verbs: [patch]
  # Run rehearsals: create one before an upgrade, and delete its copy. Without these permissions, everything else works.
  - apiGroups: [data.triad.dev]
    resources: [prometheusrehearsals]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [data.triad.dev]
    resources: [prometheusrehearsals/status]
    verbs: [patch]
  - apiGroups: [data.triad.dev]
    resources: [prometheusrehearsals/finalizers]
    verbs: [update]
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses]
    verbs: [delete]
  # Isolate the pods of rehearsals, drills and restored copies.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, create, patch, delete]
  # Only events say why a StatefulSet or Job cannot create a pod.
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: prom-operator
  labels:
    app.kubernetes.io/name: prom-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: prom-operator
subjects:
  - kind: ServiceAccount
    name: prom-operator
    namespace: triad-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prom-operator-lease-reader
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
rules:
  # Lets `triad status` and `triad report` tell every user whether the operator runs.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [prometheus-operator.triad.dev]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: prom-operator-lease-reader
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: prom-operator-lease-reader
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:authenticated
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prom-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
rules:
  # Leader election.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: prom-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: prom-operator
subjects:
  - kind: ServiceAccount
    name: prom-operator
    namespace: triad-system
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prom-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: prom-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: prom-operator
    spec:
      serviceAccountName: prom-operator
      # Leave a failed node before the default 300 s: clusters are not repaired while the operator is down.
      tolerations:
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: ghcr.io/triad-dev/triad:0.5.0
          imagePullPolicy: IfNotPresent
          args: [prom_operator, run, --all-namespaces, --leader-elect]
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # The image of snapshot and restore Jobs. Keep it equal to the operator's image.
            - name: TRIAD_IMAGE
              value: ghcr.io/triad-dev/triad:0.5.0
          ports:
            - name: metrics
              containerPort: 8080
          # Allow for a slow start on a busy node.
          startupProbe:
            httpGet:
              path: /healthz
              port: metrics
            periodSeconds: 1
            failureThreshold: 120
          livenessProbe:
            httpGet:
              path: /healthz
              port: metrics
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz
              port: metrics
            periodSeconds: 2
          resources:
            requests:
              cpu: 50m
              memory: 96Mi
            limits:
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
