# The permissions of deploy/prometheus/deployment.yaml, by scope. That file gives the reason for each.
crds:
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
clusterScoped:
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list, watch]
  - apiGroups: [data.triad.dev]
    resources: [prometheusclasses]
    verbs: [get, list, watch, patch]
  - apiGroups: [data.triad.dev]
    resources: [prometheusclasses/status]
    verbs: [patch]
namespaced:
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
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses]
    verbs: [create]
  - apiGroups: [data.triad.dev]
    resources: [prometheusrestores]
    verbs: [create, delete]
  - apiGroups: [data.triad.dev]
    resources: [prometheussnapshots]
    verbs: [create, delete]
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
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [apps]
    resources: [deployments, daemonsets, replicasets]
    verbs: [list]
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [list]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [batch]
    resources: [jobs, cronjobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [create]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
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
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, list]
# A Role can grant access to its own Namespace object, whose labels namespace selectors need.
roleOnly:
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
