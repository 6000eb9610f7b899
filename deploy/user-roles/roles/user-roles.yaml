# Generated from the Helm chart by `python -m tests.integration.tenancy.chart`. Do not edit.
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: triad.edit
  labels:
    app.kubernetes.io/part-of: triad
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters, etcdsnapshots, etcdrestores, etcdrehearsals, etcdusers]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters/scale]
    verbs: [get, update, patch]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  - apiGroups: [etcd.coreos.com]
    resources: [clusters]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchclusters, elasticsearchsnapshots, elasticsearchrestores, elasticsearchrehearsals, elasticsearchconfigs, elasticsearchusers]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  # Not in view: its spec contains S3 keys and a password.
  - apiGroups: [enterprises.upmc.com]
    resources: [elasticsearchclusters]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  - apiGroups: [data.triad.dev]
    resources: [prometheussnapshots, prometheusrestores, prometheusrehearsals]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses, prometheusagents, alertmanagers, thanosrulers]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses/scale, prometheusagents/scale, alertmanagers/scale]
    verbs: [get, update, patch]
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, podmonitors, probes, scrapeconfigs, prometheusrules]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  # Read-only: a receiver can send a shared Alertmanager's global credentials to any address.
  - apiGroups: [monitoring.coreos.com]
    resources: [alertmanagerconfigs]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: triad.view
  labels:
    app.kubernetes.io/part-of: triad
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters, etcdsnapshots, etcdrestores, etcdrehearsals, etcdusers]
    verbs: [get, list, watch]
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters/scale]
    verbs: [get]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get, list, watch]
  - apiGroups: [etcd.coreos.com]
    resources: [clusters]
    verbs: [get, list, watch]
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchclusters, elasticsearchsnapshots, elasticsearchrestores, elasticsearchrehearsals, elasticsearchconfigs, elasticsearchusers]
    verbs: [get, list, watch]
  - apiGroups: [data.triad.dev]
    resources: [prometheussnapshots, prometheusrestores, prometheusrehearsals]
    verbs: [get, list, watch]
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses, prometheusagents, alertmanagers, thanosrulers]
    verbs: [get, list, watch]
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses/scale, prometheusagents/scale, alertmanagers/scale]
    verbs: [get]
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, podmonitors, probes, scrapeconfigs, prometheusrules]
    verbs: [get, list, watch]
  # Read-only: a receiver can send a shared Alertmanager's global credentials to any address.
  - apiGroups: [monitoring.coreos.com]
    resources: [alertmanagerconfigs]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: triad.read-classes
  labels:
    app.kubernetes.io/part-of: triad
rules:
  - apiGroups: [data.triad.dev]
    resources: [elasticsearchclasses, etcdclasses, prometheusclasses]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: triad.select-namespaces
  labels:
    app.kubernetes.io/part-of: triad
rules:
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheuses, prometheusagents, alertmanagers, thanosrulers]
    verbs: [select-namespaces]
  - apiGroups: [data.triad.dev]
    resources: [prometheusrestores, prometheusrehearsals]
    verbs: [select-namespaces]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: triad.scrape-namespaces
  labels:
    app.kubernetes.io/part-of: triad
rules:
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, podmonitors, probes, scrapeconfigs]
    verbs: [scrape-namespaces]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: triad.use-server-credentials
  labels:
    app.kubernetes.io/part-of: triad
rules:
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors, scrapeconfigs, alertmanagerconfigs]
    verbs: [use-server-credentials]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: triad.edit-alertmanagerconfigs
  labels:
    app.kubernetes.io/part-of: triad
rules:
  - apiGroups: [monitoring.coreos.com]
    resources: [alertmanagerconfigs]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: triad.import-clusters
  labels:
    app.kubernetes.io/part-of: triad
rules:
  - apiGroups: [data.triad.dev]
    resources: [etcdclusters]
    verbs: [import-clusters]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: triad.read-classes
  labels:
    app.kubernetes.io/part-of: triad
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: triad.read-classes
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: system:authenticated
