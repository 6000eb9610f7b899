# The Elasticsearch operator, for the whole cluster: kubectl create -f deployment.yaml
# It registers its resource types (CRDs) itself when it starts.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: es-operator
  namespace: default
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
  # Its resource types. A CRD can not be named in a rule for create.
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
    verbs: [get, patch]
  # Its custom resources. patch is for the annotations that survive export and import.
  - apiGroups: [data.triad.dev, enterprises.upmc.com]
    resources: [elasticsearchclusters]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev, enterprises.upmc.com]
    resources: [elasticsearchclusters/status]
    verbs: [patch]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchsnapshots, elasticsearchrestores]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchsnapshots/status, elasticsearchrestores/status]
    verbs: [patch]
  # A restore into a cluster that is not there makes it; a cluster with spec.restoreFrom begins with a restore.
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchclusters, elasticsearchrestores]
    verbs: [create]
  # Where the admission plugin OwnerReferencesPermissionEnforcement is on, owning an object needs this.
  - apiGroups: [data.triad.dev, enterprises.upmc.com]
    resources: [elasticsearchclusters/finalizers]
    verbs: [update]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchsnapshots/finalizers, elasticsearchrestores/finalizers]
    verbs: [update]
  # What it makes of that. A StatefulSet of nodes that are no longer wanted goes when it is empty.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, patch, delete]
  # Of these it deletes what stands beside a cluster (Kibana, Cerebro) and is not asked for any more.
  - apiGroups: [""]
    resources: [services, configmaps]
    verbs: [get, list, watch, create, patch, delete]
  # Snapshots and restores: on schedule, and by hand.
  - apiGroups: [batch]
    resources: [jobs, cronjobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch]
  # One named as each zone, where a resource of 2017 names a provisioner.
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch, create, patch]
  # Only it decides when a node's pod goes. Claims go with the StatefulSet's own policy; it asks them to grow. An
  # annotation has the kubelet fetch changed certificates, users and keystores at once.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, patch, delete]
  # What this Kubernetes has: zones of its machines, and drivers for volumes.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  - apiGroups: [storage.k8s.io]
    resources: [csidrivers]
    verbs: [list, watch]
  # Certificates, users and keystores that it makes, and what resources name for them. Of all other Secrets only the metadata is
  # asked for.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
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
    namespace: default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: es-operator
  namespace: default
  labels:
    app.kubernetes.io/name: es-operator
rules:
  # Decides which of several replicas acts.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: es-operator
  namespace: default
  labels:
    app.kubernetes.io/name: es-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: es-operator
subjects:
  - kind: ServiceAccount
    name: es-operator
    namespace: default
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: es-operator
  namespace: default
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
          args: [es_operator, run, --all-namespaces, --leader-elect]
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
