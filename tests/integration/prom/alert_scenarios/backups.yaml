- name: a schedule that never succeeded, beside one that works
  series:
    triad_resource_condition{$etcd, type="EarlierBackupsIgnored", reason="BackupSearchFailed", problem="true"}: 1x60
    triad_resource_condition{$etcd, type="SnapshotsSucceed", status="False", problem="true"}: 1x60
    triad_schedule_failing{$etcd, task="snapshot", schedule="hourly"}: 1x60
    triad_schedule_deadline_timestamp_seconds{$etcd, task="snapshot", schedule="hourly"}: 600x60
    triad_schedule_failing{$etcd, task="snapshot", schedule="daily"}: "0x60"
  firing: {9m: [], 10m: [BackupFailing], 1h: [BackupFailing]}

- name: a problem that only the condition reports
  series:
    triad_resource_condition{$es, type="SnapshotsSucceed", status="False", problem="true"}: 1x30
    triad_schedule_failing{$es, task="snapshot", schedule="hourly"}: "0x30"
    triad_schedule_deadline_timestamp_seconds{$es, task="snapshot", schedule="hourly"}: "0x30"
  firing: {30m: [BackupFailing]}

- name: a snapshot and a copy that miss their deadlines
  series:
    triad_schedule_deadline_timestamp_seconds{$postgres, task="snapshot", schedule="hourly"}: 600x40 7200x10
    triad_schedule_deadline_timestamp_seconds{$postgres, task="copy", schedule="hourly"}: 1200x50
  firing: {25m: [], 26m: [BackupOverdue], 40m: [BackupOverdue, BackupOverdue], 45m: [BackupOverdue]}

- name: a schedule that reports its missed runs
  series:
    triad_resource_condition{$etcd, type="SnapshotsSucceed", status="False", reason="RunsMissed", problem="true"}: 1x30
    triad_schedule_failing{$etcd, task="snapshot", schedule="hourly"}: "0x30"
    triad_schedule_deadline_timestamp_seconds{$etcd, task="snapshot", schedule="hourly"}: "0x30"
  firing: {30m: [BackupOverdue]}

- name: old backups after a resume, or with a weekly schedule
  series:
    triad_snapshot_age_seconds{$etcd}: 500000x30
    triad_copy_age_seconds{$etcd}: 500000x30
    triad_schedule_deadline_timestamp_seconds{$etcd, task="snapshot", schedule="weekly"}: 90000x30
    triad_schedule_deadline_timestamp_seconds{$etcd, task="copy", schedule="weekly"}: 90000x30
  firing: {30m: []}

- name: a failed drill stays reported while the next one runs
  series:
    triad_resource_condition{$etcd, type="DrillFailed", status="True", problem="true"}: 1x30
    triad_schedule_failing{$etcd, task="drill", schedule="hourly"}: 1x10 0x20
  firing: {4m: [], 5m: [RestoreDrillFailed], 30m: [RestoreDrillFailed]}

- name: a missed recovery objective raises one alert, and none while the cluster starts
  series:
    triad_resource_condition{$etcd, type="ObjectivesMet", status="False", reason="DataLossTooHigh", problem="true"}: 1x25
    triad_recovery_objectives_missed{$etcd}: 1x25
    triad_recovery_objectives_missed{$es}: 1x25
    triad_cluster_starting{$es}: 1x25
    triad_recovery_objectives_missed{$postgres}: "0x25"
  firing: {9m: [], 10m: [RecoveryObjectiveMissed], 25m: [RecoveryObjectiveMissed]}

- name: an objective that cannot be confirmed, unless the first drill is due or the cluster is hibernated
  series:
    triad_resource_condition{$etcd, type="ObjectivesMet", status="Unknown", reason="NotVerified"}: 1x70
    triad_resource_condition{$es, type="ObjectivesMet", status="Unknown", reason="NoneYet"}: 1x70
    triad_resource_condition{$postgres, type="ObjectivesMet", status="Unknown", reason="NotVerified"}: 1x70
    triad_resource_condition{$postgres, type="Hibernated", status="True"}: 1x70
  firing: {59m: [], 60m: [RecoveryObjectiveUnconfirmed]}
