# Installs the Elasticsearch operator for all namespaces: kubectl apply -f deployment.yaml
# The operator creates its CRDs when it starts.
apiVersion: v1
kind: Namespace
metadata:
  name: triad-system
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.es-operator
  labels:
    app.kubernetes.io/name: es-operator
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
        resourceNames: [es-operator.triad.dev]
  validations:
    # `kubectl delete -f` of this file must not take the other operators with it.
    - expression: request.kind.kind != 'Namespace'
      reason: Forbidden
      message: Namespace triad-system is kept, because triad's operators share it. Delete it after you have uninstalled them all.
    # An installation in the other namespace loses the ClusterRoleBinding to this one. Without its Lease, it also stops
    # calling the applications.
    - expression: >-
        request.kind.kind != 'Lease' ||
        authorizer.group('data.triad.dev').resource('elasticsearchclusters').check('list').allowed()
      reason: Forbidden
      message: The ClusterRoleBinding es-operator belongs to an installation in another namespace. Delete this Deployment.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.es-operator
  labels:
    app.kubernetes.io/name: es-operator
spec:
  policyName: triad.es-operator
  validationActions: [Deny]
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: es-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: es-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: es-operator
  labels:
    app.kubernetes.io/name: es-operator
rules:
  # Install the operator's CRDs. RBAC cannot restrict create to resourceNames.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [create, list, watch]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames:
      - elasticsearchclusters.data.triad.dev
      - elasticsearchclusters.enterprises.upmc.com
      - elasticsearchsnapshots.data.triad.dev
      - elasticsearchrestores.data.triad.dev
      - elasticsearchconfigs.data.triad.dev
      - elasticsearchusers.data.triad.dev
      - elasticsearchrehearsals.data.triad.dev
      - elasticsearchclasses.data.triad.dev
    verbs: [get, patch]
  # Watch the custom resources. patch writes the annotations that survive an export and import.
  - apiGroups: [data.triad.dev, enterprises.upmc.com]
    resources: [elasticsearchclusters]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev, enterprises.upmc.com]
    resources: [elasticsearchclusters/status]
    verbs: [patch]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchsnapshots, elasticsearchrestores, elasticsearchconfigs, elasticsearchusers]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchsnapshots/status, elasticsearchrestores/status, elasticsearchconfigs/status, elasticsearchusers/status]
    verbs: [patch]
  # A takeover checks that ECK no longer manages the cluster, and that no autoscaler targets it.
  - apiGroups: [elasticsearch.k8s.elastic.co]
    resources: [elasticsearches]
    verbs: [get]
  # After a takeover, keep or recreate the pods' ServiceAccount when its Helm release is removed.
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [get, create, patch]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list]
  # A restore creates its target cluster if it does not exist, and a cluster with spec.restoreFrom creates a restore.
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchclusters, elasticsearchrestores]
    verbs: [create]
  # A clone deletes the restore of its last refresh.
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchrestores]
    verbs: [delete]
  # Required to set owner references when the OwnerReferencesPermissionEnforcement admission plugin is enabled.
  # To adopt an object, such as after a Velero restore, that plugin also requires delete on its kind.
  - apiGroups: [data.triad.dev, enterprises.upmc.com]
    resources: [elasticsearchclusters/finalizers]
    verbs: [update]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchsnapshots/finalizers, elasticsearchrestores/finalizers, elasticsearchusers/finalizers]
    verbs: [update]
  # Manage owned objects. The StatefulSet of a removed node set is deleted once it is empty.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, patch, delete]
  # delete removes the objects of Kibana and Cerebro when they are removed from the spec.
  - apiGroups: [""]
    resources: [services, configmaps]
    verbs: [get, list, watch, create, patch, delete]
  # Run scheduled and on-demand snapshots, and restores.
  - apiGroups: [batch]
    resources: [jobs, cronjobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  # Create a StorageClass for each zone when an enterprises.upmc.com resource names a provisioner.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch, create, patch]
  # The operator restarts pods itself and expands PVCs, whose retention follows the StatefulSet's policy. It annotates
  # pods so that the kubelet refreshes certificates, users and keystores immediately.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  # Used only for a dry run: would a rollout's new pod be admitted? RBAC cannot restrict a verb to dry runs.
  - apiGroups: [""]
    resources: [pods]
    verbs: [create]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, patch, delete]
  # Discover the zones of the nodes and the installed CSI drivers.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  - apiGroups: [storage.k8s.io]
    resources: [csidrivers]
    verbs: [list, watch]
  # Rebalancing checks whether a master's volume can follow it to another node.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  # Manage certificates, users and keystores, and read the Secrets that resources refer to. For all other Secrets, the
  # operator requests only metadata.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch, create, patch, delete]
  # Apply classes, which select namespaces by label. Without these permissions, everything else works.
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchclasses]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchclasses/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # Run rehearsals: create one before an upgrade, and delete its copy. Without these permissions, everything else works.
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchrehearsals]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchrehearsals/status]
    verbs: [patch]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchrehearsals/finalizers]
    verbs: [update]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchclusters]
    verbs: [delete]
  # Keep the labels that a monitor selects off a copy.
  - apiGroups: [monitoring.coreos.com]
    resources: [podmonitors, servicemonitors]
    verbs: [list]
  # Change CPU and memory in place. Without these permissions, the pods restart.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get]
  # Check that a pod could be recreated with its new resources before deleting it.
  - apiGroups: [""]
    resources: [resourcequotas, limitranges]
    verbs: [list]
  # Only events say why a StatefulSet or Job cannot create a pod.
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: es-operator
  labels:
    app.kubernetes.io/name: es-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: es-operator
subjects:
  - kind: ServiceAccount
    name: es-operator
    namespace: triad-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: es-operator-lease-reader
  namespace: triad-system
  labels:
    app.kubernetes.io/name: es-operator
rules:
  # Lets `triad status` and `triad report` tell every user whether the operator runs.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [es-operator.triad.dev]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: es-operator-lease-reader
  namespace: triad-system
  labels:
    app.kubernetes.io/name: es-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: es-operator-lease-reader
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:authenticated
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: es-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: es-operator
rules:
  # Leader election.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: es-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: es-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: es-operator
subjects:
  - kind: ServiceAccount
    name: es-operator
    namespace: triad-system
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: es-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: es-operator
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: es-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: es-operator
    spec:
      serviceAccountName: es-operator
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
          args: [es_operator, run, --all-namespaces, --leader-elect]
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
