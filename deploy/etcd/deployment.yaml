# The etcd operator, for the whole cluster: kubectl create -f deployment.yaml
# It registers its resource types (CRDs) itself when it starts.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: etcd-operator
  namespace: default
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
  # Its resource types, and whether PodMonitors are served. A CRD can not be named in a rule for create.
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
    verbs: [get, patch]
  # Its custom resources. patch is for the annotations that survive export and import.
  - apiGroups: [data.triad.dev, etcd.database.coreos.com]
    resources: [etcdclusters, etcdsnapshots, etcdbackups, etcdrestores]
    verbs: [get, list, watch, patch]
  - apiGroups: [etcd.coreos.com]
    resources: [clusters]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev, etcd.database.coreos.com]
    resources: [etcdclusters/status, etcdsnapshots/status, etcdbackups/status, etcdrestores/status]
    verbs: [patch]
  - apiGroups: [etcd.coreos.com]
    resources: [clusters/status]
    verbs: [patch]
  # A restore into a cluster that is not there makes it.
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters]
    verbs: [create]
  # Where the admission plugin OwnerReferencesPermissionEnforcement is on, owning an object needs this.
  - apiGroups: [data.triad.dev, etcd.database.coreos.com]
    resources: [etcdclusters/finalizers, etcdsnapshots/finalizers, etcdbackups/finalizers, etcdrestores/finalizers]
    verbs: [update]
  - apiGroups: [etcd.coreos.com]
    resources: [clusters/finalizers]
    verbs: [update]
  # What it makes of that.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]  # deleted without its pods, where a field can never be changed
  - apiGroups: [""]
    resources: [services, configmaps]
    verbs: [get, list, watch, create, patch]
  # Snapshots: on schedule, and by hand.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch, create, patch, delete]  # deleted: one whose pod cannot start, to be made otherwise
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [monitoring.coreos.com]
    resources: [podmonitors]
    verbs: [get, create, patch]
  # Only it decides when a member's pod goes, and the claim of a member that was taken out goes with it.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, delete, patch]  # patched: volumes that are to grow
  # Whether volumes can grow, and whether a volume's node is gone. Read by name, seldom; it does without where it may not.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  # Certificates of clusters that it makes them for, and those with which it connects. Of all other Secrets only the
  # metadata is asked for.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [get, create, patch]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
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
    namespace: default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: etcd-operator
  namespace: default
  labels:
    app.kubernetes.io/name: etcd-operator
rules:
  # Decides which of several replicas acts.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: etcd-operator
  namespace: default
  labels:
    app.kubernetes.io/name: etcd-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: etcd-operator
subjects:
  - kind: ServiceAccount
    name: etcd-operator
    namespace: default
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-operator
  namespace: default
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
      # Leave a failed node sooner than after the default 300 s: without the operator, nothing heals or reports.
      tolerations:
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: ghcr.io/triad-dev/triad:0.1.0
          imagePullPolicy: IfNotPresent
          args: [etcd_operator, run, --all-namespaces, --leader-elect]
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # What the Jobs that take snapshots run: this very image.
            - name: TRIAD_IMAGE
              value: ghcr.io/triad-dev/triad:0.1.0
          ports:
            - name: metrics
              containerPort: 8080
          # A busy machine takes its time to start it: not to be killed for that.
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
