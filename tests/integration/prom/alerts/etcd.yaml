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
              description: Writes fail without a quorum. Do not delete any PVC yet. See docs/emergencies/etcd-quorum.md.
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
              description: The member cannot serve writes. Check its connection to its peers. If most members are down, see docs/emergencies/etcd-quorum.md.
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
  - name: a streamer that never started, disappeared or fails, without any metric of the operator
    interval: 1m
    input_series:
      - {series: 'etcd_server_id{etcd_cluster="never", namespace="a", continuous_backups="1"}', values: 1x60}
      - {series: 'etcd_server_id{etcd_cluster="two", namespace="a", continuous_backups="2"}', values: 1x60}
      - {series: 'triad_etcd_stream_up{name="two", namespace="a", schedule="near", pod="old"}', values: 1x60}
      - {series: 'triad_etcd_stream_up{name="two", namespace="a", schedule="near", pod="new"}', values: 1x60}
      - {series: 'triad_etcd_stream_up{name="two", namespace="a", schedule="far"}', values: 1x20 stale}
      - {series: 'etcd_server_id{etcd_cluster="fails", namespace="a", continuous_backups="1"}', values: 1x60}
      - {series: 'triad_etcd_stream_up{name="fails", namespace="a", schedule="s"}', values: 1x20 0x40}
      - {series: 'etcd_server_id{etcd_cluster="turned-off", namespace="a", continuous_backups="1"}', values: 1x20 stale}
      - {series: 'etcd_server_id{etcd_cluster="turned-off", namespace="a"}', values: _x21 1x40}
      - {series: 'triad_etcd_stream_up{name="turned-off", namespace="a", schedule="s"}', values: 1x20 stale}
    alert_rule_test:
      - {eval_time: 9m, alertname: etcdContinuousBackupDown}
      - eval_time: 25m
        alertname: etcdContinuousBackupDown
        exp_alerts:
          - &never
            exp_labels: {severity: warning, namespace: a, name: never, continuous_backups: "1"}
            exp_annotations:
              summary: A continuous backup of etcd cluster a/never is not running
              description: &down Its streamer is missing or failing. Check the condition ContinuousBackupHealthy and the streamer's Deployment.
      - eval_time: 40m
        alertname: etcdContinuousBackupDown
        exp_alerts:
          - *never
          - exp_labels: {severity: warning, namespace: a, name: two, continuous_backups: "2"}
            exp_annotations: {summary: A continuous backup of etcd cluster a/two is not running, description: *down}
          - exp_labels: {severity: warning, namespace: a, name: fails, continuous_backups: "1"}
            exp_annotations: {summary: A continuous backup of etcd cluster a/fails is not running, description: *down}
  - name: a continuous backup falls behind and is overtaken
    interval: 1m
    input_series:
      - {series: 'triad_etcd_stream_lag_seconds{name="e", namespace="a", schedule="s"}', values: 0x9 0+60x10 0x70}
      - {series: 'triad_etcd_stream_last_gap_timestamp_seconds{name="e", namespace="a", schedule="s"}', values: 0x20 1260x70}
    alert_rule_test:
      - {eval_time: 15m, alertname: etcdContinuousBackupBehind}
      - eval_time: 20m
        alertname: etcdContinuousBackupBehind
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, name: e, schedule: s}
            exp_annotations:
              summary: Continuous backup s of etcd cluster a/e is 10m 0s behind
              description: Newer writes cannot be restored. Check the streamer's log, the bucket and the cluster.
      - {eval_time: 20m, alertname: etcdContinuousBackupGap}
      - eval_time: 22m
        alertname: etcdContinuousBackupGap
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, name: e, schedule: s}
            exp_annotations:
              summary: Continuous backup s of etcd cluster a/e has a gap
              description: The streamer skipped revisions and continued from a full snapshot. Run triad status to see the cause.
      - {eval_time: 85m, alertname: etcdContinuousBackupGap}
  - name: a standby that is behind and a superseded primary fire
    interval: 1m
    input_series:
      - series: triad_etcd_standby_healthy{namespace="a", name="b"}
        values: 0x20
      - series: triad_etcd_standby_healthy{namespace="a", name="c"}
        values: 0x5 1x15
      - series: triad_etcd_superseded{namespace="a", name="d"}
        values: 1x20
    alert_rule_test:
      - eval_time: 20m
        alertname: etcdStandbyBehind
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, name: b}
            exp_annotations:
              summary: A member of etcd standby a/b does not follow its primary
              description: A promotion may lose writes. The condition Standby of the resource gives the cause.
      - eval_time: 1m
        alertname: etcdSuperseded
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, name: d}
            exp_annotations:
              summary: A standby of etcd cluster a/d was promoted, and both accept writes
              description: Move the clients to the promoted cluster, and hibernate this one.
