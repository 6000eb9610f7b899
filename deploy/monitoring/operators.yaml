# Alerts for the operators and for the cluster state that they report.
# Other controllers export the same metrics, and the job label depends on the installation, so names select the operators.
# docs/runbooks.md has a runbook for each alert.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: triad-operators
  namespace: triad-system
  labels:
    app.kubernetes.io/part-of: triad
spec:
  groups:
    - name: triad-operators
      rules:
        # The plain manifests move an operator out of `default`, where it is then not missing.
        - record: triad:operator_moved
          expr: |
            label_replace(
              group by (controller) (last_over_time(triad_managed_resources{namespace="triad-system"}[1h])),
              "namespace", "default", "", ""
            )
        # An operator without a pod has no series at all, so one that had resources is remembered until it returns.
        - record: triad:operator_resources
          expr: |
            max by (controller, namespace) (triad_managed_resources)
            or group by (controller, namespace) (controller_runtime_reconcile_total{controller=~"(etcd|es|prometheus)-operator"})
            or 0 * group by (controller, namespace) (triad:operator_uninstalled or triad:operator_moved)
            or last_over_time(triad:operator_resources[1d]) > 0
        - record: triad:operator_up
          expr: |
            group by (controller, namespace) (
              triad_managed_resources or controller_runtime_reconcile_total{controller=~"(etcd|es|prometheus)-operator"}
            )
            or 0 * group by (controller, namespace) (
              triad:operator_resources > 0
              or last_over_time(triad_managed_resources[1h])
              or label_replace(up{job=~".+/(etcd|es)-operator"} == 0, "controller", "$1", "job", ".+/(.+)")
              or label_replace(up{job=~".+/prom-operator"} == 0, "controller", "prometheus-operator", "job", ".+")
            )
        # Only a warning, because the applications keep serving without their operator.
        # It uses an average, because an operator in a crash loop answers some scrapes.
        - alert: OperatorGone
          expr: |
            avg_over_time(triad:operator_up[10m]) < 0.3
            and triad:operator_up
            unless triad:operator_moved
            unless on (controller, namespace)
            label_join(ALERTS{alertstate="firing", alertname="OperatorWithoutLeader"}, "controller", "", "name")
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Operator {{ $labels.controller }} in namespace {{ $labels.namespace }} is down or cannot be scraped"
            description: Its clusters keep running, but are not repaired, scaled or upgraded. Check its Deployment and logs.
        - alert: OperatorsNotScraped
          expr: absent(triad:operator_up)
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: The rules of triad see none of its operators
            description: Most of its alerts cannot fire. Check that this Prometheus selects the PodMonitors of the operators.
        - alert: OperatorMetricsMislabeled
          expr: |
            group by (controller, namespace) (
              last_over_time(triad_managed_namespace[3m])
              unless label_join(last_over_time(triad_managed_namespace[3m]), "namespace", "", "managed_namespace")
            )
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "Prometheus overwrites the label namespace in the metrics of {{ $labels.controller }}"
            description: Alerts name the wrong namespace or are lost. Add the operator's PodMonitor to excludedFromEnforcement.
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
          expr: |
            min without (instance, pod) (last_over_time(triad_cluster_held{reason!="Paused"}[5m])) == 1
            unless on (kind, namespace, name) (
              triad:outage or triad:waits_for_stopped_cluster or triad:condition{type="Ready", reason="Scheduled"}
            )
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.name }} has been blocked for an hour: {{ $labels.reason }}"
            description: Manual action may be required. The conditions and events of the resource give the cause and the fix.
        - alert: ClusterPaused
          expr: min without (instance, pod) (last_over_time(triad_cluster_held{reason="Paused"}[5m])) == 1
          for: 1d
          labels:
            severity: info
          annotations:
            summary: "Reconciliation of {{ $labels.namespace }}/{{ $labels.name }} has been paused for a day"
            description: The operator does not repair a paused cluster. Set spec.paused to false to resume.
        # Critical, because the cluster is down, or takes writes that a restore discards.
        - alert: EarlierBackupsIgnored
          expr: min without (instance, pod) (last_over_time(triad_earlier_backups_ignored[3m])) == 1
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.namespace }}/{{ $labels.name }} lacks data that an earlier cluster has left"
            description: Its conditions say how to restore that data or to go on without it. See docs/disaster-recovery.md.
        # The value is the time until the volume is full. One that can still be expanded counts with its maximum size.
        - alert: VolumeFillingUp
          expr: |
            clamp_min(1 - max by (kind, namespace, name) (last_over_time(triad_volume_usage_ratio[3m]) > 0.6), 0)
            / max by (kind, namespace, name) (deriv(triad_volume_usage_ratio[6h]) > 0) < 4 * 86400
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: "A volume of {{ $labels.namespace }}/{{ $labels.name }} will be full in {{ $value | humanizeDuration }} at the current rate"
            description: Raise its size or its maximum size, or delete data.
        # The last success can be old although nothing was missed: after a resume, or with a weekly schedule.
        - record: triad:schedules_on_time
          expr: |
            min by (kind, namespace, name, task) (last_over_time(triad_schedule_deadline_timestamp_seconds[3m])) > time()
            unless on (kind, namespace, name, task) last_over_time(triad_schedule_failing[3m]) == 1
        - alert: SnapshotOld
          expr: |
            min without (instance, pod) (last_over_time(triad_snapshot_age_seconds[5m])) > 2 * 86400
            unless on (kind, namespace, name) (triad:starting or triad:schedules_on_time{task="snapshot"})
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The last successful snapshot of {{ $labels.namespace }}/{{ $labels.name }} is {{ $value | humanizeDuration }} old"
            description: Snapshots are failing or are not scheduled. Check the conditions of the resource.
        - alert: BackupCoverageShrank
          expr: min without (instance, pod) (last_over_time(triad_snapshot_coverage_shrank[3m])) == 1
          labels:
            severity: warning
          annotations:
            summary: "The newest snapshot of {{ $labels.namespace }}/{{ $labels.name }} lacks data that an earlier one has"
            description: The cluster may have lost that data. Its conditions name the snapshot that still has it. For a Prometheus, see docs/emergencies/prometheus-data.md.
        - alert: BackupCopyFailing
          expr: min without (instance, pod) (last_over_time(triad_copy_failing[5m])) == 1
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: "The second copy of the backups of {{ $labels.namespace }}/{{ $labels.name }} is failing"
            description: Check the condition CopiesSucceed of the resource.
        - alert: BackupCopyOld
          expr: |
            min without (instance, pod) (last_over_time(triad_copy_age_seconds[5m])) > 2 * 86400
            unless on (kind, namespace, name) (triad:starting or triad:schedules_on_time{task="copy"})
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The backups of {{ $labels.namespace }}/{{ $labels.name }} were last copied {{ $value | humanizeDuration }} ago"
            description: Check the condition CopiesSucceed of the resource.
        # No such metric exists. absent() returns the label that enforcedNamespaceLabel adds to its selector.
        - alert: AlertRulesRestricted
          expr: absent(triad_enforcement_probe) unless vector(1)
          for: 10m
          labels:
            severity: warning
            rules: triad-operators
          annotations:
            summary: enforcedNamespaceLabel restricts the rules triad-operators to their own namespace
            description: They cannot fire for other namespaces. Add the PrometheusRule to excludedFromEnforcement.
