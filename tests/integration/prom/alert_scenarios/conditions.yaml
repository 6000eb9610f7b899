- name: an outage with refused pods raises one alert
  series:
    triad_resource_condition{$etcd, type="Available", status="False", reason="NoLeader"}: 1x90
    triad_resource_condition{$etcd, type="Degraded", status="True", reason="MembersDown"}: 1x90
    triad_resource_condition{$etcd, type="ReconcileFailed", status="True", reason="FailedCreate", problem="true"}: 1x90
    triad_cluster_held{$etcd, reason="FailedCreate"}: 1x90
    triad_schedule_failing{$etcd, task="snapshot", schedule="hourly"}: 1x90
  firing: {6m: [], 7m: [ClusterUnavailable], 90m: [ClusterUnavailable]}

- name: a new reason and a new leader do not restart the wait
  series:
    triad_resource_condition{$prom, type="Available", status="False", reason="NoPodReady", pod="a"}: 1x1 stale
    triad_resource_condition{$prom, type="Available", status="False", reason="VolumeFull", pod="a"}: _x2 1 stale
    triad_resource_condition{$prom, type="Available", status="False", reason="NoPodReady", pod="b"}: _x5 1x5 stale
    triad_copy_failing{$etcd, pod="a"}: 1x20 stale
    triad_copy_failing{$etcd, pod="b"}: _x23 1x10
  firing: {7m: [ClusterUnavailable], 15m: [], 30m: [BackupCopyFailing]}

- name: an outage that ends in time
  series:
    triad_resource_condition{$postgres, type="Available", status="False"}: 1x6 stale
    triad_resource_condition{$postgres, type="Available", status="True"}: _x7 1x5
  firing: {7m: [], 8m: []}

- name: the alert of an application replaces the general one for that kind only
  series:
    triad_resource_condition{$etcd, type="Available", status="False"}: 1x10
    up{namespace="shop", etcd_cluster="db"}: "0x10"
    triad_resource_condition{$es, type="Available", status="False"}: 1x10
    elasticsearch_cluster_up{kind="ElasticsearchCluster.data.triad.dev", namespace="shop", cluster="db"}: "0x10"
    triad_resource_condition{$postgres, type="Available", status="False"}: 1x10
  firing: {7m: [etcdInsufficientMembers, ElasticsearchDown, ClusterUnavailable]}

- name: a new or resumed cluster has 30 minutes
  series:
    triad_cluster_starting{$etcd}: 1x40
    up{namespace="shop", etcd_cluster="db"}: "0x40"
    triad_cluster_starting{$es}: 1x40
    elasticsearch_cluster_up{kind="ElasticsearchCluster.data.triad.dev", namespace="shop", cluster="db"}: "0x40"
    triad_cluster_starting{$postgres}: 1x40
    triad_resource_condition{$postgres, type="Available", status="False"}: 1x40
  firing: {29m: [], 40m: [etcdInsufficientMembers, ElasticsearchDown, ClusterUnavailable]}

- name: hibernated clusters, their dependents, a standby, choices and finished runs
  series:
    triad_resource_condition{$es, type="Available", status="False", reason="Hibernated"}: 1x370
    triad_resource_condition{$es, type="Hibernated", status="True"}: 1x370
    triad_resource_condition{$config, type="Ready", status="False", reason="ClusterNotReady"}: 1x370
    triad_cluster_held{$config, reason="ClusterNotReady"}: 1x370
    triad_resource_condition{$user, type="Synced", status="False", reason="ClusterStopped", problem="true"}: 1x370
    triad_resource_condition{$user, type="Ready", status="False", reason="ClusterStopped"}: 1x370
    triad_cluster_held{$user, reason="ClusterStopped"}: 1x370
    triad_resource_condition{$etcd, type="Available", status="False", reason="Standby"}: 1x370
    triad_resource_condition{$etcd, type="AtRisk", status="True", reason="EvenSize", problem="true"}: 1x370
    triad_resource_condition{$snapshot, type="Succeeded", status="False"}: 1x370
    triad_resource_condition{$snapshot, type="Stalled", status="True"}: 1x370
  firing: {370m: []}

- name: a condition that no rule names, and a continuous backup whose pods are not scraped
  series:
    triad_resource_condition{$postgres, type="WalArchived", status="False", problem="true"}: 1x15
    triad_resource_condition{$etcd, type="ContinuousBackupHealthy", status="False", problem="true"}: 1x15
  firing: {14m: [], 15m: [ConditionFailing, ConditionFailing]}

- name: a Terminating PVC pages once, even during an outage
  series:
    triad_resource_condition{$prom, type="AtRisk", status="True", reason="PVCTerminating", problem="true"}: 1x30
    triad_resource_condition{$prom, type="Available", status="False", reason="NoPodReady"}: _x20 1x10
  firing: {4m: [], 5m: [PVCTerminating], 19m: [PVCTerminating], 30m: [PVCTerminating, ClusterUnavailable]}

- name: a PVC is Terminating just before its cluster is deleted
  series:
    triad_resource_condition{$etcd, type="AtRisk", status="True", reason="PVCTerminating", problem="true"}: 1x1 stale
  firing: {3m: [], 4m: [], 5m: []}

- name: one cause in three conditions
  series:
    triad_resource_condition{$config, type="Synced", status="False", reason="Rejected", problem="true"}: 1x30
    triad_resource_condition{$config, type="Degraded", status="True", reason="Rejected"}: 1x30
    triad_resource_condition{$config, type="Stalled", status="True", reason="Rejected"}: 1x30
  firing: {29m: [], 30m: [ResourceDegraded]}

- name: unknown health, a refused spec and a missing replica
  series:
    triad_resource_condition{$etcd, type="Available", status="Unknown", reason="NotObserved"}: 1x30
    triad_resource_condition{$user, type="Accepted", status="False"}: 1x30
    triad_resource_condition{$prom, type="Available", status="False", reason="SomePodsNotReady"}: 1x30
  firing: {30m: [ResourceDegraded, ResourceDegraded, ResourceDegraded]}

- name: a rollout that never ends
  series:
    triad_resource_condition{$es, type="Ready", status="False", reason="Draining"}: 1x100 stale
    triad_resource_condition{$es, type="Ready", status="False", reason="Recovering"}: _x101 1x300
  firing: {5h: [], 6h: [ResourceNotReady]}

- name: a crash loop that serves between its outages
  series:
    triad_resource_condition{$prom, type="Available", status="True"}: 1 stale 1 stale 1 stale 1 stale 1 stale 1x60
    triad_resource_condition{$prom, type="Available", status="False"}: _ 1 stale 1 stale 1 stale 1 stale 1 stale
  firing: {8m: [], 10m: [ClusterFlapping], 65m: []}
