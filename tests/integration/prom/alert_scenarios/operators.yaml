- name: an operator that crashes and stays down
  series:
    controller_runtime_reconcile_total{controller="etcd-operator", namespace="t"}: 1+1x30 stale
    triad_snapshot_age_seconds{$etcd}: 300000+60x30 stale
    up{job="t/etcd-operator", namespace="t"}: 1x30 0x200
  firing: {25m: [SnapshotOld], 1h: [OperatorGone], 3h: [OperatorGone]}

- name: an operator without a pod for longer than any range
  series:
    triad_managed_resources{controller="postgres-operator", namespace="t"}: 2x10 stale _x1490 2x20
  firing: {20m: [], 25m: [OperatorGone], 25h: [OperatorGone], 25h10m: []}

- name: a crash loop that answers some scrapes
  series:
    triad_managed_resources{controller="es-operator", namespace="t"}: 1x5 stale _x5 1 stale _x5 1 stale _x5 1 stale
  firing: {26m: [OperatorGone]}

- name: an operator that has never started
  series:
    up{job="t/prom-operator", namespace="t"}: "0x20"
  firing: {20m: [OperatorGone]}

- name: uninstalled operators
  series:
    triad_managed_resources{controller="es-operator", namespace="t"}: 1x5 0x5 stale
    triad_managed_resources{controller="etcd-operator", namespace="t"}: 1x10 stale
    triad:operator_uninstalled{controller="etcd-operator", namespace="t"}: _x80 1x2 stale
  firing: {75m: [OperatorGone], 100m: []}

- name: an operator that moves out of default, and later stops
  series:
    triad_managed_resources{controller="etcd-operator", namespace="default"}: 1x10 stale
    triad_managed_resources{controller="etcd-operator", namespace="triad-system"}: _x12 1x100 stale
  firing: {30m: [], 75m: [], 110m: [], 130m: [OperatorGone], 4h: [OperatorGone]}

- name: an operator without a leader
  series:
    triad_managed_resources{controller="es-operator", namespace="t"}: 1x5 stale
    leader_election_master_status{name="es-operator", namespace="t"}: 1x5 0x30
  firing: {30m: [OperatorWithoutLeader]}

- name: no operator is scraped
  operator: {}
  firing: {25m: [], 35m: [OperatorsNotScraped]}

- name: the members of etcd are not scraped
  series:
    triad_resource_condition{$etcd, type="Available", status="True"}: 1x30
    up{namespace="shop", etcd_cluster="db"}: _x20 1x10
  firing: {10m: [], 19m: [etcdMembersNotScraped], 25m: []}

- name: each PrometheusRule reports an enforced label
  enforcedNamespaceLabel: tenant
  firing:
    15m: [AlertRulesRestricted, AlertRulesRestricted, AlertRulesRestricted, AlertRulesRestricted, AlertRulesRestricted]

- name: the scrape overwrites the namespace
  series:
    triad_managed_namespace{controller="es-operator", namespace="t", managed_namespace="shop"}: 1x15
    triad_managed_namespace{controller="es-operator", namespace="t", managed_namespace="t"}: 1x15
    triad_managed_namespace{controller="etcd-operator", namespace="shop", managed_namespace="shop"}: 1x15
  firing: {15m: [OperatorMetricsMislabeled]}
