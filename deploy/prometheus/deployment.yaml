# The Prometheus operator, for the whole cluster: kubectl create -f deployment.yaml
# It registers its resource types (CRDs) itself when it starts.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prom-operator
  namespace: default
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
  # Its resource types. A CRD can not be named in a rule for create.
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
    verbs: [get, patch]
  # What it is asked for, and what Prometheuses and Alertmanagers select.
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
  # Monitors and rules are told in their own status why they are left out.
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
  # A restore fills the volumes of a Prometheus, and then makes it.
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses]
    verbs: [create]
  # Where the admission plugin OwnerReferencesPermissionEnforcement is on, owning an object needs this.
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
  # What it makes of that. Secrets and ConfigMaps that monitors refer to may be anywhere and have any name.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]  # deleted: never, but that plugin asks for it where owners change
  # Snapshots and restores: on schedule, and once.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, list, watch, create, patch, delete]
  # An annotation makes a pod's kubelet fetch a new configuration at once.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch]
  # Volumes grow by their claims, where their StorageClass lets them. A restore creates them.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  # Selectors may name namespaces by their labels.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list, watch]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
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
    namespace: default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prom-operator
  namespace: default
  labels:
    app.kubernetes.io/name: prom-operator
rules:
  # Decides which of several replicas acts.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: prom-operator
  namespace: default
  labels:
    app.kubernetes.io/name: prom-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: prom-operator
subjects:
  - kind: ServiceAccount
    name: prom-operator
    namespace: default
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prom-operator
  namespace: default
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
          args: [prom_operator, run, --all-namespaces, --leader-elect]
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # What the Jobs that take snapshots and restore run: this very image.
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
