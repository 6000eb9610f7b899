rule_files: [operators.yaml]
evaluation_interval: 1m
tests:
  - name: only an operator whose metrics disappear fires
    interval: 1m
    input_series:
      - series: controller_runtime_reconcile_total{controller="etcd-operator", namespace="default", pod="a", result="success"}
        values: 1+1x10 stale
      - series: controller_runtime_reconcile_total{controller="es-operator", namespace="default", pod="b", result="success"}
        values: 1+1x40
    alert_rule_test:
      - {eval_time: 15m, alertname: OperatorGone}
      - eval_time: 30m
        alertname: OperatorGone
        exp_alerts:
          - exp_labels: {severity: warning, controller: etcd-operator, namespace: default}
            exp_annotations:
              summary: Operator etcd-operator in namespace default is down or cannot be scraped
              description: Its clusters keep running, but are not repaired, scaled or upgraded. Check its Deployment and logs.
  - name: one leader of two replicas is enough
    interval: 1m
    input_series:
      - series: leader_election_master_status{name="etcd-operator", namespace="default", pod="a"}
        values: 1x10 0x20
      - series: leader_election_master_status{name="etcd-operator", namespace="default", pod="b"}
        values: 0x30
    alert_rule_test:
      - {eval_time: 10m, alertname: OperatorWithoutLeader}
      - eval_time: 20m
        alertname: OperatorWithoutLeader
        exp_alerts:
          - exp_labels: {severity: warning, name: etcd-operator, namespace: default}
            exp_annotations:
              summary: Operator etcd-operator has no leader
              description: No replica holds the Lease, so nothing is reconciled. Check the logs and the RBAC rule for Leases.
  - name: only a namespace that stays inaccessible fires
    interval: 1m
    input_series:
      - {series: 'triad_namespace_accessible{namespace="triad", watched_namespace="a"}', values: 0x20}
      - {series: 'triad_namespace_accessible{namespace="triad", watched_namespace="b"}', values: 0x5 1x15}
    alert_rule_test:
      - eval_time: 15m
        alertname: OperatorSkipsNamespace
        exp_alerts:
          - exp_labels: {severity: warning, namespace: triad, watched_namespace: a}
            exp_annotations:
              summary: An operator cannot read namespace a
              description: Clusters there are not managed. Restore the namespace and its RoleBinding, or stop watching it.
  - name: only persistent reconcile errors fire
    interval: 5m
    input_series:
      - series: controller_runtime_reconcile_errors_total{controller="etcd-operator"}
        values: 0x5 3x60
      - series: controller_runtime_reconcile_errors_total{controller="es-operator"}
        values: 0+1x65
    alert_rule_test:
      - eval_time: 4h
        alertname: OperatorKeepsFailing
        exp_alerts:
          - exp_labels: {severity: warning, controller: es-operator}
            exp_annotations:
              summary: Reconciliation keeps failing in es-operator
              description: The operator's log names the resource and the error. Check RBAC and API server connectivity.
  - name: a short burst in the work queue does not fire
    interval: 1m
    input_series:
      - series: workqueue_depth{name="etcd-operator"}
        values: 500x4 0x40
      - series: workqueue_depth{name="es-operator"}
        values: 30x44
    alert_rule_test:
      - eval_time: 30m
        alertname: OperatorLagsBehind
        exp_alerts:
          - exp_labels: {severity: warning, name: es-operator}
            exp_annotations:
              summary: The work queue of es-operator holds 30 resources
              description: Reconciliation is delayed. Check the operator's CPU usage and the latency of the API server.
  - name: other controllers that export the same metrics do not fire
    interval: 5m
    input_series:
      - {series: 'controller_runtime_reconcile_total{controller="certificates", namespace="default"}', values: 1+1x42 stale}
      - {series: 'leader_election_master_status{name="cert-manager", namespace="default"}', values: 0x50}
      - {series: 'controller_runtime_reconcile_errors_total{controller="certificates"}', values: 0+1x50}
      - {series: 'workqueue_depth{name="deployment"}', values: 30x50}
    alert_rule_test:
      - {eval_time: 4h, alertname: OperatorGone}
      - {eval_time: 4h, alertname: OperatorWithoutLeader}
      - {eval_time: 4h, alertname: OperatorKeepsFailing}
      - {eval_time: 4h, alertname: OperatorLagsBehind}
  - name: the Prometheus operator fires under the job and namespace of kube-prometheus
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{name="prometheus-operator", job="prometheus-operator", namespace="monitoring"}', values: 0x10}
    alert_rule_test:
      - eval_time: 10m
        alertname: OperatorWithoutLeader
        exp_alerts:
          - exp_labels: {severity: warning, name: prometheus-operator, namespace: monitoring}
            exp_annotations:
              summary: Operator prometheus-operator has no leader
              description: No replica holds the Lease, so nothing is reconciled. Check the logs and the RBAC rule for Leases.
  - name: a blocked cluster fires after an hour, a paused one after a day
    interval: 5m
    input_series:
      - series: triad_cluster_held{kind="EtcdCluster.data.triad.dev", namespace="a", name="b", reason="VolumesCannotGrow"}
        values: 1x400
      - series: triad_cluster_held{kind="EtcdCluster.data.triad.dev", namespace="a", name="c", reason="Paused"}
        values: 1x400
    alert_rule_test:
      - {eval_time: 50m, alertname: ClusterHeld}
      - {eval_time: 23h, alertname: ClusterPaused}
      - eval_time: 2h
        alertname: ClusterHeld
        exp_alerts:
          - exp_labels: {severity: warning, kind: EtcdCluster.data.triad.dev, namespace: a, name: b, reason: VolumesCannotGrow}
            exp_annotations:
              summary: "a/b has been blocked for an hour: VolumesCannotGrow"
              description: Manual action may be required. The conditions and events of the resource give the cause and the fix.
      - eval_time: 25h
        alertname: ClusterPaused
        exp_alerts:
          - exp_labels: {severity: info, kind: EtcdCluster.data.triad.dev, namespace: a, name: c, reason: Paused}
            exp_annotations:
              summary: Reconciliation of a/c has been paused for a day
              description: The operator does not repair a paused cluster. Set spec.paused to false to resume.
  - name: a snapshot that is three days old fires
    interval: 5m
    input_series:
      - series: triad_snapshot_age_seconds{kind="EtcdCluster.data.triad.dev", namespace="a", name="b"}
        values: 259200x20
      - series: triad_snapshot_age_seconds{kind="EtcdCluster.data.triad.dev", namespace="a", name="c"}
        values: 86400x20
    alert_rule_test:
      - eval_time: 30m
        alertname: SnapshotOld
        exp_alerts:
          - exp_labels: {severity: warning, kind: EtcdCluster.data.triad.dev, namespace: a, name: b}
            exp_annotations:
              summary: The last successful snapshot of a/b is 3d 0h 0m 0s old
              description: Snapshots are failing or are not scheduled. Check the conditions of the resource.
  - name: a copy that has failed for three days fires
    interval: 5m
    input_series:
      - series: triad_copy_failing{kind="EtcdCluster.data.triad.dev", namespace="a", name="b"}
        values: 1x20
      - series: triad_copy_failing{kind="EtcdCluster.data.triad.dev", namespace="a", name="c"}
        values: 0x20
      - series: triad_copy_age_seconds{kind="EtcdCluster.data.triad.dev", namespace="a", name="b"}
        values: 259200x20
      - series: triad_copy_age_seconds{kind="EtcdCluster.data.triad.dev", namespace="a", name="c"}
        values: 86400x20
    alert_rule_test:
      - eval_time: 40m
        alertname: BackupCopyFailing
        exp_alerts:
          - exp_labels: {severity: warning, kind: EtcdCluster.data.triad.dev, namespace: a, name: b}
            exp_annotations:
              summary: The second copy of the backups of a/b is failing
              description: Check the condition CopiesSucceed of the resource.
      - eval_time: 40m
        alertname: BackupCopyOld
        exp_alerts:
          - exp_labels: {severity: warning, kind: EtcdCluster.data.triad.dev, namespace: a, name: b}
            exp_annotations:
              summary: The backups of a/b were last copied 3d 0h 0m 0s ago
              description: Check the condition CopiesSucceed of the resource.
  - name: only a volume that fills within four days fires
    interval: 1m
    input_series:
      - series: triad_volume_usage_ratio{kind="EtcdCluster.data.triad.dev", namespace="a", name="b"}
        values: 0.75+0.0001220703125x60
      - series: triad_volume_usage_ratio{kind="EtcdCluster.data.triad.dev", namespace="a", name="slow"}
        values: 0.75+0.00001x60
      - series: triad_volume_usage_ratio{kind="EtcdCluster.data.triad.dev", namespace="a", name="steady"}
        values: 0.9x60
      - series: triad_volume_usage_ratio{kind="EtcdCluster.data.triad.dev", namespace="a", name="new"}
        values: 0+0.005x60
    alert_rule_test:
      - eval_time: 1h
        alertname: VolumeFillingUp
        exp_alerts:
          - exp_labels: {severity: warning, kind: EtcdCluster.data.triad.dev, namespace: a, name: b}
            exp_annotations:
              summary: A volume of a/b will be full in 1d 9h 8m 0s at the current rate
              description: Raise its size or its maximum size, or delete data.
  - name: a snapshot with less data fires at once
    interval: 1m
    input_series:
      - series: triad_snapshot_coverage_shrank{kind="PrometheusSnapshot.data.triad.dev", namespace="a", name="b"}
        values: 1x5
    alert_rule_test:
      - eval_time: 1m
        alertname: BackupCoverageShrank
        exp_alerts:
          - exp_labels: {severity: warning, kind: PrometheusSnapshot.data.triad.dev, namespace: a, name: b}
            exp_annotations:
              summary: The newest snapshot of a/b lacks data that an earlier one has
              description: The cluster may have lost that data. Its conditions name the snapshot that still has it. For a Prometheus, see docs/emergencies/prometheus-data.md.
  - name: an empty cluster beside earlier backups fires at once
    interval: 1m
    input_series:
      - series: triad_earlier_backups_ignored{kind="EtcdCluster.data.triad.dev", namespace="a", name="b"}
        values: 1x5
    alert_rule_test:
      - eval_time: 1m
        alertname: EarlierBackupsIgnored
        exp_alerts:
          - exp_labels: {severity: critical, kind: EtcdCluster.data.triad.dev, namespace: a, name: b}
            exp_annotations:
              summary: a/b lacks data that an earlier cluster has left
              description: Its conditions say how to restore that data or to go on without it. See docs/disaster-recovery.md.
