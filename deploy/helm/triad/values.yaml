# docs/reference/helm-values.md describes every value.

# The image of the operators and of their snapshot and restore Jobs. Build it with `make push IMAGE=...`.
image:
  repository: ""
  # Defaults to the chart's appVersion.
  tag: ""
  # Takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent

# Pull secrets of the operators, such as [{name: registry-login}].
imagePullSecrets: []
# Also reference these names in Jobs and in pods that pull from the mirror. The Secrets are not copied:
# create them in each namespace that runs an application.
imagePullSecretsForWorkloads: true

# Replaces docker.io, quay.io and docker.elastic.co in application images, such as registry.example.com:5000/mirror.
# Changing it causes a rolling restart of the applications.
registryMirror: ""

# Whether the platform assigns user IDs, so that new application pods and Jobs request none. auto detects OpenShift.
assignedUIDs: auto

# Namespaces to watch, with a Role in each. Empty means the whole cluster, with a ClusterRole.
watchNamespaces: []

crds:
  # Let the operators create and update their CRDs when they start. If false, install the CRDs first.
  install: true

rbac:
  # If false, grant the operators' ServiceAccounts their permissions yourself.
  create: true

# Labels of all of the chart's objects and pods, but not of the applications.
commonLabels: {}

etcd:
  enabled: true
  replicas: 1
  resources:
    requests:
      cpu: 50m
      memory: 96Mi
    limits:
      memory: 512Mi
elasticsearch:
  enabled: true
  replicas: 1
  resources:
    requests:
      cpu: 50m
      memory: 96Mi
    limits:
      memory: 512Mi
prometheus:
  enabled: true
  replicas: 1
  resources:
    requests:
      cpu: 50m
      memory: 96Mi
    limits:
      memory: 512Mi
  # Flags of the operator, by name and without dashes, such as {kubelet-service: kube-system/kubelet}.
  flags: {}

# The same keys under etcd, elasticsearch or prometheus replace the values from here to containerSecurityContext.
nodeSelector: {}
# Leave a failed node before the default 300 s: clusters are not repaired while the operator is down.
tolerations:
  - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
  - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
podDisruptionBudget:
  # Lets a drain evict only one replica of an operator at a time.
  enabled: false
strategy: {}
# Defaults to Kubernetes' 10.
revisionHistoryLimit: null
deploymentAnnotations: {}
podAnnotations: {}
podLabels: {}
dnsConfig: {}
hostAliases: []
# debug, info, warning or error. Defaults to info.
logLevel: ""
# json or text. Defaults to json.
logFormat: ""
# Environment variables of the operators, such as [{name: TZ, value: UTC}].
extraEnv: []
# Merged over a read-only root file system, no privilege escalation and no capabilities.
containerSecurityContext: {}

# There is no runAsUser, so the UID is the image's or the one that the platform assigns.
podSecurityContext:
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault

userRoles:
  # Aggregate the custom resources into the view, edit and admin ClusterRoles, with admission policies.
  enabled: true

# If Helm does not find the CRDs of these objects, an operator creates the objects once the CRDs exist.
monitoring:
  podMonitors:
    enabled: true
  alerts:
    enabled: true
  # With a job, a PodMonitor gives prom-operator's metrics the labels that your PrometheusOperator* alerts select.
  prometheusOperatorAlerts:
    job: ""
    # Defaults to the release's namespace.
    namespace: ""
  # Labels by which your Prometheus selects PodMonitors and PrometheusRules. Defaults to the label `release` of a
  # kube-prometheus-stack that Helm finds in the cluster.
  labels: {}
