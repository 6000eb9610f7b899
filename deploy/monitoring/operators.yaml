# Alerts for the operators and for the cluster state that they report.
# Other controllers export the same metrics, and the job label depends on the installation, so names select the operators.
# docs/monitoring.md has a runbook for each alert.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: triad-operators
  namespace: default
  labels:
    app.kubernetes.io/part-of: triad
spec:
  groups:
    - name: triad-operators
      rules:
        # Only a warning, because the applications keep serving without their operator.
        - alert: OperatorGone
          expr: |
            group by (controller, namespace) (last_over_time(controller_runtime_reconcile_total{controller=~"(etcd|es|prometheus)-operator"}[1h]))
            unless
            group by (controller, namespace) (controller_runtime_reconcile_total)
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "Operator {{ $labels.controller }} in namespace {{ $labels.namespace }} is down or cannot be scraped"
            description: Its clusters keep running, but are not repaired, scaled or upgraded. Check its Deployment and logs.
        - alert: OperatorWithoutLeader
          expr: max by (name, namespace) (leader_election_master_status{name=~"(etcd|es|prometheus)-operator"}) == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Operator {{ $labels.name }} has no leader"
            description: No replica holds the Lease, so nothing is reconciled. Check the logs and the RBAC rule for Leases.
        # The window exceeds the longest backoff: a failing resource is requeued within 17 minutes.
        - alert: OperatorKeepsFailing
          expr: increase(controller_runtime_reconcile_errors_total{controller=~"(etcd|es|prometheus)-operator"}[40m]) > 0
          for: 2h
          labels:
            severity: warning
          annotations:
            summary: "Reconciliation keeps failing in {{ $labels.controller }}"
            description: The operator's log names the resource and the error. Check RBAC and API server connectivity.
        - alert: OperatorSkipsNamespace
          expr: min by (namespace, watched_namespace) (triad_namespace_accessible) == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "An operator cannot read namespace {{ $labels.watched_namespace }}"
            description: Clusters there are not managed. Restore the namespace and its RoleBinding, or stop watching it.
        - alert: OperatorLagsBehind
          expr: min_over_time(workqueue_depth{name=~"(etcd|es|prometheus)-operator"}[10m]) > 20
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The work queue of {{ $labels.name }} holds {{ $value }} resources"
            description: Reconciliation is delayed. Check the operator's CPU usage and the latency of the API server.
    - name: triad-clusters
      rules:
        # One alert covers every reason for which a cluster can be blocked.
        - alert: ClusterHeld
          expr: triad_cluster_held{reason!="Paused"} == 1
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.name }} has been blocked for an hour: {{ $labels.reason }}"
            description: Manual action may be required. The conditions and events of the resource give the cause and the fix.
        - alert: ClusterPaused
          expr: triad_cluster_held{reason="Paused"} == 1
          for: 1d
          labels:
            severity: info
          annotations:
            summary: "Reconciliation of {{ $labels.namespace }}/{{ $labels.name }} has been paused for a day"
            description: The operator does not repair a paused cluster. Set spec.paused to false to resume.
        # Critical, because clients write to the empty cluster, and a restore discards those writes.
        - alert: EarlierBackupsIgnored
          expr: triad_earlier_backups_ignored == 1
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.name }} lacks data that an earlier cluster has left"
            description: Its conditions say how to restore that data or to go on without it.
        # The value is the time until the volume is full. One that can still be expanded counts with its maximum size.
        - alert: VolumeFillingUp
          expr: |
            clamp_min(1 - max by (kind, namespace, name) (triad_volume_usage_ratio > 0.6), 0)
            / max by (kind, namespace, name) (deriv(triad_volume_usage_ratio[6h]) > 0) < 4 * 86400
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: "A volume of {{ $labels.namespace }}/{{ $labels.name }} will be full in {{ $value | humanizeDuration }} at the current rate"
            description: Raise its size or its maximum size, or delete data.
        - alert: SnapshotOld
          expr: triad_snapshot_age_seconds > 2 * 86400
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The last successful snapshot of {{ $labels.namespace }}/{{ $labels.name }} is {{ $value | humanizeDuration }} old"
            description: Snapshots are failing or are not scheduled. Check the conditions of the resource.
        - alert: BackupCoverageShrank
          expr: triad_snapshot_coverage_shrank == 1
          labels:
            severity: warning
          annotations:
            summary: "The newest snapshot of {{ $labels.namespace }}/{{ $labels.name }} lacks data that an earlier one has"
            description: The cluster may have lost that data. Its conditions name the snapshot that still has it.
        - alert: BackupCopyFailing
          expr: triad_copy_failing == 1
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: "The second copy of the backups of {{ $labels.namespace }}/{{ $labels.name }} is failing"
            description: Check the condition CopiesSucceed of the resource.
        - alert: BackupCopyOld
          expr: triad_copy_age_seconds > 2 * 86400
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The backups of {{ $labels.namespace }}/{{ $labels.name }} were last copied {{ $value | humanizeDuration }} ago"
            description: Check the condition CopiesSucceed of the resource.
