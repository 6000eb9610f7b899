# Installs the example operator for all namespaces. It creates its CRDs when it starts.
# Keep its namespace to itself: whoever may create a pod there can use its ServiceAccount.
apiVersion: v1
kind: Namespace
metadata: {name: postgres-system}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: postgres-operator, namespace: postgres-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: postgres-example-operator}
rules:
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [create, list, watch]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames:
      - postgresclusters.example.triad.dev
      - postgressnapshots.example.triad.dev
      - postgresrestores.example.triad.dev
      - postgresrehearsals.example.triad.dev
      - postgresclasses.example.triad.dev
    verbs: [get, patch]
  - apiGroups: [example.triad.dev]
    resources: ["*"]
    verbs: [get, list, watch, create, patch, update]
  # The copies of rehearsals, and the rehearsals of spec.rehearsal.
  - {apiGroups: [example.triad.dev], resources: [postgresclusters, postgresrehearsals], verbs: [delete]}
  - apiGroups: ["", apps, batch, policy]
    resources:
      [configmaps, secrets, services, persistentvolumeclaims, statefulsets, jobs, cronjobs, poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get]}
  # Whether a class selects a namespace.
  - {apiGroups: [""], resources: [namespaces], verbs: [get]}
  # Whether the node of a local volume is gone.
  - {apiGroups: [""], resources: [nodes], verbs: [list]}
  # What could select the pods of a rehearsal's copy.
  - {apiGroups: [monitoring.coreos.com], resources: [podmonitors, servicemonitors], verbs: [list]}
  # Isolate the pods of rehearsals and restored copies.
  - {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [get, list, create, patch, delete]}
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch, patch, delete]}
  # Used only for a dry run: would a rollout's new pod be admitted? RBAC cannot restrict a verb to dry runs.
  - {apiGroups: [""], resources: [pods], verbs: [create]}
  # In-place resize, which also patches pods. Without these, new resources take a rolling restart.
  - {apiGroups: [""], resources: [pods/resize], verbs: [patch]}
  - {apiGroups: [apps], resources: [controllerrevisions], verbs: [get]}
  - {apiGroups: [""], resources: [resourcequotas, limitranges], verbs: [list]}
  - {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get]}
  - {apiGroups: [events.k8s.io], resources: [events], verbs: [create, list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: postgres-example-edit
  labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}
rules:
  - apiGroups: [example.triad.dev]
    resources: [postgresclusters, postgresclusters/scale, postgressnapshots, postgresrestores, postgresrehearsals]
    verbs: [get, list, watch, create, patch, update, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: postgres-example-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: postgres-example-operator}
subjects: [{kind: ServiceAccount, name: postgres-operator, namespace: postgres-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: postgres-operator-lease-reader, namespace: postgres-system}
rules:
  # Lets `triad status` and `triad report` tell every user whether the operator runs.
  - {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [postgres-operator.triad.dev], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: postgres-operator-lease-reader, namespace: postgres-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: postgres-operator-lease-reader}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:authenticated"}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: postgres-operator, namespace: postgres-system}
rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: postgres-operator, namespace: postgres-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: postgres-operator}
subjects: [{kind: ServiceAccount, name: postgres-operator, namespace: postgres-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: postgres-operator
  namespace: postgres-system
  labels: {app.kubernetes.io/name: postgres-operator}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: postgres-operator}
  template:
    metadata:
      labels: {app.kubernetes.io/name: postgres-operator}
    spec:
      serviceAccountName: postgres-operator
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: operator
          image: localhost/postgres-operator:example
          args: [postgres_operator, run, --all-namespaces, --leader-elect]
          env:
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            # The image of the Jobs.
            - {name: TRIAD_IMAGE, value: "localhost/postgres-operator:example"}
          ports: [{name: metrics, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 2}
          resources: {requests: {cpu: 50m, memory: 128Mi}, limits: {memory: 512Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          # libpq reads the client certificate from files.
          volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: {medium: Memory}}]
