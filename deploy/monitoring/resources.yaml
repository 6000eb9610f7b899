# Alerts for the resources of every operator, from their conditions, schedules and certificates.
# No alert has the reason or the operator's pod as a label, and `last_over_time(...[3m])` bridges a change of the leader,
# so neither restarts its `for`. A general alert gives way to a more specific one that fires for the same resource.
# docs/runbooks.md has a runbook for each alert.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: triad-resources
  namespace: triad-system
  labels:
    app.kubernetes.io/part-of: triad
spec:
  groups:
    # One group, because each rule reads the results of those above it.
    - name: triad-resources
      rules:
        - record: triad:condition
          expr: |
            group by (kind, namespace, name, type, status, reason, problem) (
              triad_resource_condition or on (kind, namespace, name) last_over_time(triad_resource_condition[3m])
            )
        # A new or resumed cluster has 30 minutes to start.
        - record: triad:starting
          expr: |
            group by (kind, namespace, name) (last_over_time(triad_cluster_starting[3m]))
            unless group by (kind, namespace, name) (last_over_time(triad_cluster_starting[3m] offset 30m))
        # The reason of an ElasticsearchConfig does not tell a stopped cluster from a missing one.
        - record: triad:waits_for_stopped_cluster
          expr: |
            group by (kind, namespace, name) (
              triad:condition{type=~"Ready|Synced", reason=~"ClusterStopped|ClusterHibernated"}
              or triad:condition{reason="ClusterNotReady"}
                and on (namespace) triad:condition{kind=~"ElasticsearchCluster[.].+", type=~"Hibernated|Paused", status="True"}
            )
        # The firing alerts of etcd and Elasticsearch, with the labels of their resource.
        - record: triad:application_alert
          expr: |
            group by (kind, namespace, name, alert) (
              label_join(
                label_join(ALERTS{alertstate="firing", alertname=~"Elasticsearch.+", kind!=""}, "name", "", "cluster")
                or label_replace(ALERTS{alertstate="firing", alertname=~"etcd.+"}, "name", "$1", "etcd_cluster", "(.+)")
                  * on (namespace, name) group_left (kind)
                  topk by (namespace, name) (1, triad:condition{type="Available", kind=~"EtcdCluster[.].+|Cluster.etcd.coreos.com"}),
                "alert", "", "alertname"
              )
            )
        - record: triad:unavailable
          expr: |
            group by (kind, namespace, name) (
              triad:condition{type="Available", status="False", reason!~"Hibernated|Hibernating|Resuming|Standby|SomePodsNotReady"}
            )
        # It waits longer than the alerts that it gives way to.
        - alert: ClusterUnavailable
          expr: |
            triad:unavailable
            unless triad:starting
            unless on (kind, namespace, name)
            triad:application_alert{alert=~"etcdInsufficientMembers|etcdNoLeader|ElasticsearchDown|ElasticsearchRed"}
          for: 7m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} is unavailable"
            description: It serves no clients. Run triad status to see whether its pods are Pending, refused or failing. If most etcd members are down, see docs/emergencies/etcd-quorum.md. If a Prometheus has lost its disk, see docs/emergencies/prometheus-data.md.
        # The consequences of an outage that has been reported raise no further alerts.
        - record: triad:outage
          expr: |
            group by (kind, namespace, name) (
              ALERTS{alertstate="firing", alertname="ClusterUnavailable"}
              or triad:application_alert{alert=~"etcdInsufficientMembers|etcdNoLeader|ElasticsearchDown|ElasticsearchRed"}
            )
            and triad:unavailable
        - record: triad:available
          expr: 0 * triad:unavailable or group by (kind, namespace, name) (triad:condition{type="Available"})
        # A crash loop can interrupt each outage before it alerts.
        - alert: ClusterFlapping
          expr: resets(triad:available[1h]) >= 5 and triad:available unless triad:outage
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} became unavailable {{ $value }} times in an hour"
            description: Check why its containers restart, for example for lack of memory.
        # It gives way to nothing. It waits out the three minutes for which the conditions of a deleted resource last.
        - alert: PVCTerminating
          expr: group by (kind, namespace, name) (triad:condition{type="AtRisk", status="True", reason="PVCTerminating"})
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "A PVC of {{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} is being deleted"
            description: Its data can be lost as soon as its pod stops. Do not delete the pod or drain its node. See docs/emergencies/pvc-terminating.md.
        - record: triad:schedule_failing
          expr: min by (kind, namespace, name, task, schedule) (last_over_time(triad_schedule_failing[3m]))
        # The condition also reports problems that belong to no single schedule, such as a missing plugin.
        - alert: BackupFailing
          expr: |
            (
              triad:schedule_failing{task="snapshot"} == 1
              or on (kind, namespace, name) (
                group by (kind, namespace, name, task) (triad:schedule_failing{task="snapshot"})
                and on (kind, namespace, name) triad:condition{type="SnapshotsSucceed", status="False", reason!~"CoverageShrank|RunsMissed"}
              )
            )
            unless on (kind, namespace, name) (triad:starting or triad:outage)
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The snapshots of {{ $labels.namespace }}/{{ $labels.name }} fail{{ with $labels.schedule }} in schedule {{ . }}{{ end }}"
            description: The condition SnapshotsSucceed of the resource gives the cause.
        - alert: RestoreDrillFailed
          expr: |
            group by (kind, namespace, name) (
              triad:schedule_failing{task="drill"} == 1
              or triad:schedule_failing and on (kind, namespace, name) triad:condition{type="DrillFailed", status="True"}
            )
            unless on (kind, namespace, name) triad:condition{type="SnapshotsSucceed", reason="NoneYet"}
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "A restore drill of {{ $labels.namespace }}/{{ $labels.name }} failed"
            description: Its backups may not be restorable. Check the condition DrillFailed and the failed Job.
        - alert: BackupOverdue
          expr: |
            max by (kind, namespace, name, task, schedule) (last_over_time(triad_schedule_deadline_timestamp_seconds[3m])) < time()
            unless min_over_time(triad:schedule_failing[5m]) == 1
            unless on (kind, namespace, name, task) ALERTS{alertstate="firing", alertname="BackupFailing", schedule=""}
            unless on (kind, namespace, name) (
              triad:starting or triad:outage or triad:condition{type="SnapshotsSucceed", reason="NotObserved"}
            )
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "The {{ $labels.task }} of schedule {{ $labels.schedule }} of {{ $labels.namespace }}/{{ $labels.name }} is overdue"
            description: A run was due and has not succeeded. Check for a stuck Job, and for a missing or suspended CronJob.
        # These two do not give way to others: a failing backup is worse once it breaks what was promised.
        - alert: RecoveryObjectiveMissed
          expr: min by (kind, namespace, name) (last_over_time(triad_recovery_objectives_missed[3m])) > 0 unless triad:starting
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} misses a recovery objective"
            description: Run triad report for the figures. The condition ObjectivesMet names the objective.
        - alert: RecoveryObjectiveUnconfirmed
          expr: |
            group by (kind, namespace, name) (triad:condition{type="ObjectivesMet", status="Unknown", reason="NotVerified"})
            unless on (kind, namespace, name) (triad:starting or triad:condition{type="Hibernated", status="True"})
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "A recovery objective of {{ $labels.namespace }}/{{ $labels.name }} cannot be confirmed"
            description: The condition ObjectivesMet says what is missing, such as a restore drill.
        - record: triad:certificate_seconds_left
          expr: max by (kind, namespace, name) (last_over_time(triad_certificate_expiry_timestamp_seconds[3m])) - time()
        - record: triad:certificate_seconds_overdue
          expr: time() - max by (kind, namespace, name) (last_over_time(triad_certificate_warning_timestamp_seconds[3m]))
        # The warning period is 30 days, or the last sixth of a shorter lifetime. Its last tenth is critical.
        - alert: CertificateExpiring
          expr: triad:certificate_seconds_left + time() and triad:certificate_seconds_overdue >= 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "A certificate of {{ $labels.namespace }}/{{ $labels.name }} is valid only until {{ $value | printf `%.0f` | humanizeTimestamp }}"
            description: Renew it if you provide it. Otherwise run triad status to see what blocks its renewal.
        - alert: CertificateExpiring
          expr: triad:certificate_seconds_left + time() and triad:certificate_seconds_overdue >= 9 * triad:certificate_seconds_left
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "A certificate of {{ $labels.namespace }}/{{ $labels.name }} is valid only until {{ $value | printf `%.0f` | humanizeTimestamp }}"
            description: Renew it if you provide it. Otherwise run triad status to see what blocks its renewal.
        - alert: ClientRestartRequired
          expr: |
            max by (kind, namespace, name) (last_over_time(triad_client_restart_deadline_timestamp_seconds[3m]))
            < time() + 30 * 86400
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Clients of {{ $labels.namespace }}/{{ $labels.name }} must load its new CA by {{ $value | humanizeTimestamp }}"
            description: Restart each client that has run since before the CA rotation and does not reload its CA.
        # A restart of a cluster that is soaking also halts a rollout, until the cluster has soaked again.
        - alert: ClassRolloutHalted
          expr: max by (kind, name) (last_over_time(triad_class_rollout_halted[3m])) == 1
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "The rollout of {{ $labels.kind }} {{ $labels.name }} is halted, because a cluster has failed"
            description: Run triad why for the class to see which one. Then revert or fix the class.
        - alert: ClassRolloutWaiting
          expr: group by (kind, name) (triad:condition{type="RolledOut", reason="WaitingForClusters"})
          for: 24h
          labels:
            severity: warning
          annotations:
            summary: "The rollout of {{ $labels.kind }} {{ $labels.name }} has waited a day for a cluster to continue"
            description: Run triad why for the class to see which one. To go on without it, add it to spec.rollout.skip.
        # ElasticsearchYellow allows an hour. A snapshot or restore that has ended reports its result to whoever started it.
        - record: triad:degraded
          expr: |
            (
              triad:condition{type=~"Degraded|Stalled", status!="False", reason!~"Yellow|RolloutHalted"}
              or triad:condition{type=~"Accepted|Reconciled", status="False"}
              or triad:condition{type="Available", status="Unknown"}
              or triad:condition{type="Available", reason="SomePodsNotReady"}
            )
            unless on (kind, namespace, name) triad:condition{type="Succeeded", status="False"}
        - alert: ResourceDegraded
          expr: |
            group by (kind, namespace, name) (triad:degraded)
            unless on (kind, namespace, name) (
              triad:starting
              or triad:outage
              or triad:application_alert{alert=~"etcdMembersDown|etcdNoSpace|etcdCorrupt|etcdStandbyBehind"}
            )
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} is degraded, or its spec is not in effect"
            description: Run triad status or kubectl describe for the cause and the remedy.
        # Every condition that reports a problem alerts, unless it is listed here.
        - alert: ConditionFailing
          expr: |
            group by (kind, namespace, name, type) (
              triad:condition{
                problem="true",
                # These have their own alerts.
                type!~"SnapshotsSucceed|CopiesSucceed|DrillFailed|ClientRestartRequired|Superseded|EckDataMigrated",
                type!="ObjectivesMet",
                reason!~"CertificateExpires|RolloutHalted|PVCTerminating",
                # These describe a choice in the spec.
                type!~"Encrypted|MasterLossSurvivable|MemoryLimited|VersionTested|CredentialsInSecrets|RulesSkipped",
                type!~"FieldsNotActedOn|ValuesPlausible|ConfigurationChecked|Unrestricted|NodesTakeShards|Balanced",
                reason!~"EphemeralStorage|EvenSize|QuotaExceedsVolume|UnknownVersion|PlaintextAllowed|OwnershipUnknown",
                # These are ordinary waits.
                reason!~"MaintenancePending|UpgradeWaits|Hibernating|Resuming"
              }
              unless triad:condition{type=~"EarlierBackupsIgnored|MaintenancePending", status="True"}
              unless on (kind, namespace, name, reason) triad:degraded
              unless (
                triad:condition{reason="BackupSearchFailed"}
                and on (kind, namespace, name) ALERTS{alertstate="firing", alertname="BackupFailing"}
              )
              unless (
                triad:condition{type="ContinuousBackupHealthy"}
                and on (kind, namespace, name) triad:application_alert{alert=~"etcdContinuousBackup(Down|Behind)"}
              )
            )
            unless on (kind, namespace, name) (
              triad:starting or triad:outage or triad:waits_for_stopped_cluster or triad:condition{type="Hibernated", status="True"}
            )
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "Condition {{ $labels.type }} of {{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} reports a problem"
            description: Its message gives the cause and the remedy.
        # For whatever the others miss, such as a wait whose reason keeps changing.
        - alert: ResourceNotReady
          expr: |
            group by (kind, namespace, name) (
              triad:condition{type=~"Ready|Reconciled", status!="True", reason!~"Paused|MaintenancePending|RolloutHalted"}
            )
            unless on (kind, namespace, name) (
              ALERTS{alertstate="firing", alertname=~"ClusterUnavailable|ResourceDegraded|ConditionFailing|ClusterHeld|PVCTerminating"}
              or triad:application_alert
              or triad:waits_for_stopped_cluster
              or triad:condition{type="Succeeded", status="False"}
            )
          for: 6h
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} has not been ready for six hours"
            description: Run triad why to see what it waits for.
        # No such metric exists. absent() returns the label that enforcedNamespaceLabel adds to its selector.
        - alert: AlertRulesRestricted
          expr: absent(triad_enforcement_probe) unless vector(1)
          for: 10m
          labels:
            severity: warning
            rules: triad-resources
          annotations:
            summary: enforcedNamespaceLabel restricts the rules triad-resources to their own namespace
            description: They cannot fire for other namespaces. Add the PrometheusRule to excludedFromEnforcement.
