# Alerts for etcd clusters. Members are scraped through the PodMonitors that the operator creates.
# docs/application-runbooks.md has a runbook for each alert.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: triad-etcd
  namespace: triad-system
  labels:
    app.kubernetes.io/part-of: triad
spec:
  groups:
    - name: triad-etcd
      rules:
        - record: triad:etcd_not_started
          expr: |
            group by (namespace, etcd_cluster) (
              label_join(
                triad:starting{kind=~"EtcdCluster[.].+|Cluster.etcd.coreos.com"}
                or triad:condition{kind="EtcdCluster.data.triad.dev", type="Available", reason=~"Hibernating|Hibernated"},
                "etcd_cluster", "", "name"
              )
            )
        - alert: etcdMembersNotScraped
          expr: |
            group by (kind, namespace, name) (
              triad:condition{kind=~"EtcdCluster[.].+|Cluster.etcd.coreos.com", type="Available", status="True"}
            )
            unless on (namespace, name) label_join(up{etcd_cluster!=""}, "name", "", "etcd_cluster")
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "Prometheus scrapes no member of etcd cluster {{ $labels.namespace }}/{{ $labels.name }}"
            description: The alerts on its members cannot fire. Give its PodMonitor the labels that Prometheus selects.
        - alert: etcdInsufficientMembers
          expr: |
            sum by (namespace, etcd_cluster) (up{etcd_cluster!=""} == bool 1)
            < (count by (namespace, etcd_cluster) (up{etcd_cluster!=""}) + 1) / 2
            unless on (namespace, etcd_cluster) triad:etcd_not_started
          for: 3m
          labels:
            severity: critical
          annotations:
            summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.etcd_cluster }} has too few members up for a quorum ({{ $value }})"
            description: Writes fail without a quorum. Do not delete any PVC yet. See docs/emergencies/etcd-quorum.md.
        - alert: etcdMembersDown
          expr: |
            count by (namespace, etcd_cluster) (up{etcd_cluster!=""} == 0) > 0
            unless on (namespace, etcd_cluster) triad:etcd_not_started
          for: 20m
          labels:
            severity: warning
          annotations:
            summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.etcd_cluster }} has {{ $value }} member(s) down"
            description: The operator has not recovered them. Check the conditions of the resource for what blocks it.
        - alert: etcdNoLeader
          expr: |
            etcd_server_has_leader{etcd_cluster!=""} == 0
            unless on (namespace, etcd_cluster) triad:etcd_not_started
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "etcd member {{ $labels.namespace }}/{{ $labels.pod }} has no leader"
            description: The member cannot serve writes. Check its connection to its peers. If most members are down, see docs/emergencies/etcd-quorum.md.
        - alert: etcdHighNumberOfLeaderChanges
          expr: |
            max by (namespace, etcd_cluster) (increase(etcd_server_leader_changes_seen_total{etcd_cluster!=""}[15m])) >= 4
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.etcd_cluster }} had {{ $value | humanize }} leader changes in 15 minutes"
            description: Writes pause during each election. Check disk latency, network latency and CPU limits.
        - alert: etcdDatabaseQuotaLowSpace
          expr: |
            max by (namespace, etcd_cluster) (
              etcd_mvcc_db_total_size_in_bytes{etcd_cluster!=""} / etcd_server_quota_backend_bytes{etcd_cluster!=""}
            ) > 0.9
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.etcd_cluster }} uses {{ $value | humanizePercentage }} of its storage quota"
            description: etcd rejects writes when the quota is reached. Delete keys or raise spec.etcd.quotaBackend.
        - alert: etcdNoSpace
          expr: min without (instance, pod) (last_over_time(triad_etcd_alarms_nospace[3m])) > 0
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has a NOSPACE alarm and rejects writes"
            description: If compaction and defragmentation free too little space, delete keys or raise spec.etcd.quotaBackend.
        - alert: etcdCorrupt
          expr: min without (instance, pod) (last_over_time(triad_etcd_alarms_corrupt[3m])) > 0
          labels:
            severity: critical
          annotations:
            summary: "etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has a CORRUPT alarm"
            description: The operator replaces members whose data differs from the majority. Otherwise, restore a snapshot.
        - alert: etcdHighFsyncDurations
          expr: |
            histogram_quantile(0.99, sum by (namespace, pod, le) (
              rate(etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster!=""}[5m])
            )) > 0.5
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "etcd member {{ $labels.namespace }}/{{ $labels.pod }} has a p99 WAL fsync latency of {{ $value | humanizeDuration }}"
            description: Every write waits for this fsync, which should take less than 10 ms. Use faster storage.
        # The members' PodMonitor puts the number of expected streamers into the label continuous_backups.
        - alert: etcdContinuousBackupDown
          expr: |
            group by (namespace, name, continuous_backups) (
              label_replace(etcd_server_id{continuous_backups!=""}, "name", "$1", "etcd_cluster", "(.*)")
            )
            unless count_values by (namespace, name) ("continuous_backups",
              count by (namespace, name) (max by (namespace, name, schedule) (triad_etcd_stream_up) == 1)
            )
            unless on (namespace, name) label_join(triad:etcd_not_started, "name", "", "etcd_cluster")
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "A continuous backup of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} is not running"
            description: Its streamer is missing or failing. Check the condition ContinuousBackupHealthy and the streamer's Deployment.
        - alert: etcdContinuousBackupBehind
          expr: min by (namespace, name, schedule) (triad_etcd_stream_lag_seconds) > 60
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Continuous backup {{ $labels.schedule }} of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} is {{ $value | humanizeDuration }} behind"
            description: Newer writes cannot be restored. Check the streamer's log, the bucket and the cluster.
        - alert: etcdStandbyBehind
          expr: max without (instance, pod) (last_over_time(triad_etcd_standby_healthy[3m])) == 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "A member of etcd standby {{ $labels.namespace }}/{{ $labels.name }} does not follow its primary"
            description: A promotion may lose writes. The condition Standby of the resource gives the cause.
        - alert: etcdSuperseded
          expr: min without (instance, pod) (last_over_time(triad_etcd_superseded[3m])) == 1
          labels:
            severity: critical
          annotations:
            summary: "A standby of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} was promoted, and both accept writes"
            description: Move the clients to the promoted cluster, and hibernate this one.
        - alert: etcdContinuousBackupGap
          expr: time() - max by (namespace, name, schedule) (triad_etcd_stream_last_gap_timestamp_seconds > 0) < 3600
          labels:
            severity: warning
          annotations:
            summary: "Continuous backup {{ $labels.schedule }} of etcd cluster {{ $labels.namespace }}/{{ $labels.name }} has a gap"
            description: The streamer skipped revisions and continued from a full snapshot. Run triad status to see the cause.
        # No such metric exists. absent() returns the label that enforcedNamespaceLabel adds to its selector.
        - alert: AlertRulesRestricted
          expr: absent(triad_enforcement_probe) unless vector(1)
          for: 10m
          labels:
            severity: warning
            rules: triad-etcd
          annotations:
            summary: enforcedNamespaceLabel restricts the rules triad-etcd to their own namespace
            description: They cannot fire for other namespaces. Add the PrometheusRule to excludedFromEnforcement.
