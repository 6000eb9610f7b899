# Installs the etcd operator for all namespaces: kubectl apply -f deployment.yaml
# The operator creates its CRDs when it starts.
apiVersion: v1
kind: Namespace
metadata:
  name: triad-system
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: triad.etcd-operator
  labels:
    app.kubernetes.io/name: etcd-operator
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
        resourceNames: [etcd-operator.triad.dev]
  validations:
    # `kubectl delete -f` of this file must not take the other operators with it.
    - expression: request.kind.kind != 'Namespace'
      reason: Forbidden
      message: Namespace triad-system is kept, because triad's operators share it. Delete it after you have uninstalled them all.
    # An installation in the other namespace loses the ClusterRoleBinding to this one. Without its Lease, it also stops
    # calling the applications.
    - expression: >-
        request.kind.kind != 'Lease' ||
        authorizer.group('data.triad.dev').resource('etcdclusters').check('list').allowed()
      reason: Forbidden
      message: The ClusterRoleBinding etcd-operator belongs to an installation in another namespace. Delete this Deployment.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: triad.etcd-operator
  labels:
    app.kubernetes.io/name: etcd-operator
spec:
  policyName: triad.etcd-operator
  validationActions: [Deny]
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: etcd-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: etcd-operator
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: etcd-operator
  labels:
    app.kubernetes.io/name: etcd-operator
rules:
  # Install the operator's CRDs and detect the PodMonitor CRD. RBAC cannot restrict create to resourceNames.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [create, list, watch]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames:
      - etcdclusters.data.triad.dev
      - etcdclusters.etcd.database.coreos.com
      - clusters.etcd.coreos.com
      - etcdsnapshots.data.triad.dev
      - etcdbackups.etcd.database.coreos.com
      - etcdrestores.data.triad.dev
      - etcdrestores.etcd.database.coreos.com
      - etcdusers.data.triad.dev
      - etcdrehearsals.data.triad.dev
      - etcdclasses.data.triad.dev
    verbs: [get, patch]
  # Watch the custom resources. patch writes the annotations that survive an export and import.
  - apiGroups: [data.triad.dev, etcd.database.coreos.com]
    resources: [etcdclusters, etcdsnapshots, etcdbackups, etcdrestores, etcdusers]
    verbs: [get, list, watch, patch]
  - apiGroups: [etcd.coreos.com]
    resources: [clusters]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev, etcd.database.coreos.com]
    resources: [etcdclusters/status, etcdsnapshots/status, etcdbackups/status, etcdrestores/status, etcdusers/status]
    verbs: [patch]
  - apiGroups: [etcd.coreos.com]
    resources: [clusters/status]
    verbs: [patch]
  # A restore creates its target cluster if it does not exist.
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters]
    verbs: [create]
  # Required to set owner references when the OwnerReferencesPermissionEnforcement admission plugin is enabled.
  # To adopt an object, such as after a Velero restore, that plugin also requires delete on its kind.
  - apiGroups: [data.triad.dev, etcd.database.coreos.com]
    resources: [etcdclusters/finalizers, etcdsnapshots/finalizers, etcdbackups/finalizers, etcdrestores/finalizers, etcdusers/finalizers]
    verbs: [update]
  - apiGroups: [etcd.coreos.com]
    resources: [clusters/finalizers]
    verbs: [update]
  # Manage owned objects.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]  # delete: recreate it to change immutable fields
  - apiGroups: [""]
    resources: [services, configmaps]
    verbs: [get, list, watch, create, patch, delete]
  # Run scheduled and on-demand snapshots.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch, create, patch, delete]  # delete: replace a Job whose pod cannot start
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, list, watch, create, patch, delete]
  # Run continuous backups. Without these permissions, everything else works.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [monitoring.coreos.com]
    resources: [podmonitors]
    verbs: [get, create, patch, delete]
  # The operator restarts pods itself, and deletes the PVC of a member that it has removed.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]  # patch: label a learner before etcd 3.5.19
  # Used only for a dry run: would a rollout's new pod be admitted? RBAC cannot restrict a verb to dry runs.
  - apiGroups: [""]
    resources: [pods]
    verbs: [create]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, delete, patch]  # patch: volume expansion
  # Check whether a volume can be expanded and whether its node still exists. These permissions are optional and rarely
  # used.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  # Manage the certificates that the operator issues, and read those that it connects with. For all other Secrets, the
  # operator requests only metadata.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [get, create, patch, delete]
  # Renew a cluster's Certificates after their issuer has changed its CA.
  - apiGroups: [cert-manager.io]
    resources: [certificates/status]
    verbs: [patch]
  # Apply classes, which select namespaces by label. Without these permissions, everything else works.
  - apiGroups: [data.triad.dev]
    resources: [etcdclasses]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev]
    resources: [etcdclasses/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # Run rehearsals: create one before an upgrade, and delete its copy. Without these permissions, everything else works.
  - apiGroups: [data.triad.dev]
    resources: [etcdrehearsals]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [data.triad.dev]
    resources: [etcdrehearsals/status]
    verbs: [patch]
  - apiGroups: [data.triad.dev]
    resources: [etcdrehearsals/finalizers]
    verbs: [update]
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters]
    verbs: [delete]
  # Isolate the pods of rehearsals, drills and restored copies.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, create, patch, delete]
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
  name: etcd-operator
  labels:
    app.kubernetes.io/name: etcd-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: etcd-operator
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: triad-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator-lease-reader
  namespace: triad-system
  labels:
    app.kubernetes.io/name: etcd-operator
rules:
  # Lets `triad status` and `triad report` tell every user whether the operator runs.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [etcd-operator.triad.dev]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcd-operator-lease-reader
  namespace: triad-system
  labels:
    app.kubernetes.io/name: etcd-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator-lease-reader
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:authenticated
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: etcd-operator
rules:
  # Leader election.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcd-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: etcd-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: triad-system
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: etcd-operator
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: etcd-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: etcd-operator
    spec:
      serviceAccountName: etcd-operator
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
          args: [etcd_operator, run, --all-namespaces, --leader-elect]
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
