rule_files: [etcd.yaml]
evaluation_interval: 1m
tests:
  - name: one member down is a warning, and quorum loss is critical
    interval: 1m
    input_series:
      - {series: 'up{etcd_cluster="e", namespace="a", pod="e-0"}', values: 1x60}
      - {series: 'up{etcd_cluster="e", namespace="a", pod="e-1"}', values: 0x60}
      - {series: 'up{etcd_cluster="e", namespace="a", pod="e-2"}', values: 1x30 0x30}
    alert_rule_test:
      - {eval_time: 30m, alertname: etcdInsufficientMembers}
      - {eval_time: 15m, alertname: etcdMembersDown}
      - eval_time: 25m
        alertname: etcdMembersDown
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, etcd_cluster: e}
            exp_annotations:
              summary: etcd cluster a/e has 1 member(s) down
              description: The operator has not recovered them. Check the conditions of the resource for what blocks it.
      - eval_time: 40m
        alertname: etcdInsufficientMembers
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, etcd_cluster: e}
            exp_annotations:
              summary: etcd cluster a/e has too few members up for a quorum (1)
              description: Writes fail without a quorum. Recover the nodes or volumes. If they are lost, see spec.recovery.
  - name: no leader, and frequent leader changes
    interval: 1m
    input_series:
      - {series: 'etcd_server_has_leader{etcd_cluster="e", namespace="a", pod="e-0"}', values: 1x10 0x20}
      - {series: 'etcd_server_leader_changes_seen_total{etcd_cluster="e", namespace="a", pod="e-0"}', values: 1x10 2+1x20}
    alert_rule_test:
      - {eval_time: 10m, alertname: etcdNoLeader}
      - {eval_time: 10m, alertname: etcdHighNumberOfLeaderChanges}
      - eval_time: 15m
        alertname: etcdNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, pod: e-0, etcd_cluster: e}
            exp_annotations:
              summary: etcd member a/e-0 has no leader
              description: The member cannot serve writes. Check its connection to its peers and that a quorum is running.
      - eval_time: 30m
        alertname: etcdHighNumberOfLeaderChanges
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, etcd_cluster: e}
            exp_annotations:
              summary: etcd cluster a/e had 15 leader changes in 15 minutes
              description: Writes pause during each election. Check disk latency, network latency and CPU limits.
  - name: high quota usage, and the NOSPACE and CORRUPT alarms
    interval: 1m
    input_series:
      - {series: 'etcd_mvcc_db_total_size_in_bytes{etcd_cluster="e", namespace="a", pod="e-0"}', values: 50x5 95x25}
      - {series: 'etcd_server_quota_backend_bytes{etcd_cluster="e", namespace="a", pod="e-0"}', values: 100x30}
      - {series: 'triad_etcd_alarms_nospace{kind="k", namespace="a", name="e"}', values: 0x5 1x25}
      - {series: 'triad_etcd_alarms_corrupt{kind="k", namespace="a", name="e"}', values: 0x5 1x25}
    alert_rule_test:
      - {eval_time: 5m, alertname: etcdDatabaseQuotaLowSpace}
      - {eval_time: 5m, alertname: etcdNoSpace}
      - {eval_time: 5m, alertname: etcdCorrupt}
      - eval_time: 20m
        alertname: etcdDatabaseQuotaLowSpace
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, etcd_cluster: e}
            exp_annotations:
              summary: etcd cluster a/e uses 95% of its storage quota
              description: etcd rejects writes when the quota is reached. Delete keys or raise spec.etcd.quotaBackend.
      - eval_time: 20m
        alertname: etcdNoSpace
        exp_alerts:
          - exp_labels: {severity: critical, kind: k, namespace: a, name: e}
            exp_annotations:
              summary: etcd cluster a/e has a NOSPACE alarm and rejects writes
              description: If compaction and defragmentation free too little space, delete keys or raise spec.etcd.quotaBackend.
      - eval_time: 20m
        alertname: etcdCorrupt
        exp_alerts:
          - exp_labels: {severity: critical, kind: k, namespace: a, name: e}
            exp_annotations:
              summary: etcd cluster a/e has a CORRUPT alarm
              description: The operator replaces members whose data differs from the majority. Otherwise, restore a snapshot.
  - name: only the member with the slow disk fires
    interval: 1m
    input_series:
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="e", namespace="a", pod="e-0", le="0.5"}', values: 0x30}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="e", namespace="a", pod="e-0", le="1"}', values: 0+10x30}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="e", namespace="a", pod="e-0", le="+Inf"}', values: 0+10x30}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="e", namespace="a", pod="e-1", le="0.01"}', values: 0+10x30}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="e", namespace="a", pod="e-1", le="+Inf"}', values: 0+10x30}
    alert_rule_test:
      - eval_time: 25m
        alertname: etcdHighFsyncDurations
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, pod: e-0}
            exp_annotations:
              summary: etcd member a/e-0 has a p99 WAL fsync latency of 995ms
              description: Every write waits for this fsync, which should take less than 10 ms. Use faster storage.
