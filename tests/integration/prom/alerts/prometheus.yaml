# The servers in the namespace `unmanaged` have the same faults, and fire nothing.
rule_files: [prometheus.yaml]
evaluation_interval: 1m
tests:
  - name: Watchdog always fires
    interval: 1m
    input_series: []
    alert_rule_test:
      - eval_time: 1m
        alertname: Watchdog
        exp_alerts:
          - exp_labels: {severity: none}
            exp_annotations:
              summary: This alert always fires, to test the alerting pipeline
              description: If it stops arriving, check Prometheus, Alertmanager and the connection between them.
  - name: failed configuration reloads
    interval: 1m
    input_series:
      - {series: 'prometheus_config_last_reload_successful{namespace="a", pod="p-0"}', values: 1x10 0x30}
      - {series: 'reloader_last_reload_successful{namespace="a", pod="p-0"}', values: 1x10 0x30}
      - {series: 'alertmanager_config_last_reload_successful{namespace="a", pod="a-0"}', values: 1x10 0x30}
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="p-0"}', values: 1x40}
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="a-0"}', values: 1x40}
      - {series: 'prometheus_config_last_reload_successful{namespace="unmanaged", pod="p-0"}', values: 1x10 0x30}
      - {series: 'reloader_last_reload_successful{namespace="unmanaged", pod="p-0"}', values: 1x10 0x30}
      - {series: 'alertmanager_config_last_reload_successful{namespace="unmanaged", pod="a-0"}', values: 1x10 0x30}
    alert_rule_test:
      - {eval_time: 20m, alertname: PrometheusBadConfig}
      - {eval_time: 20m, alertname: ConfigReloaderSidecarErrors}
      - {eval_time: 20m, alertname: AlertmanagerFailedReload}
      - eval_time: 35m
        alertname: PrometheusBadConfig
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, pod: p-0}
            exp_annotations:
              summary: Prometheus a/p-0 failed to reload its configuration
              description: It still uses the previous configuration and would fail to restart. Check its log for the error.
      - eval_time: 35m
        alertname: ConfigReloaderSidecarErrors
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, pod: p-0}
            exp_annotations:
              summary: The config-reloader of a/p-0 failed to trigger a reload
              description: Configuration changes are not applied. Check the log of the config-reloader container.
      - eval_time: 35m
        alertname: AlertmanagerFailedReload
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, pod: a-0}
            exp_annotations:
              summary: Alertmanager a/a-0 failed to reload its configuration
              description: It still uses the previous configuration and would fail to restart. Check its log for the error.
  - name: failed rule evaluation and alert delivery
    interval: 1m
    input_series:
      - {series: 'prometheus_rule_evaluation_failures_total{namespace="a", pod="p-0", rule_group="g"}', values: 0x5 0+1x30}
      - {series: 'prometheus_notifications_alertmanagers_discovered{namespace="a", pod="p-0"}', values: 0x35}
      - {series: 'prometheus_notifications_errors_total{namespace="a", pod="p-0", alertmanager="x"}', values: 0+1x35}
      - {series: 'prometheus_notifications_sent_total{namespace="a", pod="p-0", alertmanager="x"}', values: 0+10x35}
      - {series: 'prometheus_notifications_errors_total{namespace="a", pod="p-1", alertmanager="x"}', values: 0+1x35}
      - {series: 'prometheus_notifications_sent_total{namespace="a", pod="p-1", alertmanager="x"}', values: 0+10x35}
      - {series: 'prometheus_notifications_errors_total{namespace="a", pod="p-1", alertmanager="y"}', values: 0x35}
      - {series: 'prometheus_notifications_sent_total{namespace="a", pod="p-1", alertmanager="y"}', values: 0+10x35}
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="p-0"}', values: 1x40}
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="p-1"}', values: 1x40}
      - {series: 'prometheus_rule_evaluation_failures_total{namespace="unmanaged", pod="p-0", rule_group="g"}', values: 0x5 0+1x30}
      - {series: 'prometheus_notifications_alertmanagers_discovered{namespace="unmanaged", pod="p-0"}', values: 0x35}
      - {series: 'prometheus_notifications_errors_total{namespace="unmanaged", pod="p-0", alertmanager="x"}', values: 0+1x35}
      - {series: 'prometheus_notifications_sent_total{namespace="unmanaged", pod="p-0", alertmanager="x"}', values: 0+10x35}
    alert_rule_test:
      - {eval_time: 5m, alertname: PrometheusRuleFailures}
      - eval_time: 30m
        alertname: PrometheusRuleFailures
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, pod: p-0, rule_group: g}
            exp_annotations:
              summary: Prometheus a/p-0 fails to evaluate rule group g
              description: Alerts whose rules fail cannot fire. Check the /rules page of Prometheus for the error.
      - eval_time: 30m
        alertname: PrometheusNotConnectedToAlertmanagers
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, pod: p-0}
            exp_annotations:
              summary: Prometheus a/p-0 has not discovered any Alertmanager
              description: Its alerts are not delivered. Check spec.alerting and its permission to list endpoints.
      - eval_time: 30m
        alertname: PrometheusErrorSendingAlertsToAnyAlertmanager
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, pod: p-0}
            exp_annotations:
              summary: Prometheus a/p-0 fails to send 10% of its alerts
              description: Sending fails for every Alertmanager. Check the Prometheus log and the Alertmanager pods.
  - name: failed compactions, and remote write lag
    interval: 5m
    input_series:
      - {series: 'prometheus_tsdb_compactions_failed_total{namespace="a", pod="p-0"}', values: 0+1x100}
      - {series: 'prometheus_remote_storage_highest_timestamp_in_seconds{namespace="a", pod="p-0"}', values: 1000x100}
      - {series: 'prometheus_remote_storage_queue_highest_sent_timestamp_seconds{namespace="a", pod="p-0", remote_name="r", url="u"}', values: 400x100}
      - {series: 'prometheus_remote_storage_queue_highest_sent_timestamp_seconds{namespace="a", pod="p-0", remote_name="s", url="u"}', values: 990x100}
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="p-0"}', values: 1x100}
      - {series: 'prometheus_tsdb_compactions_failed_total{namespace="unmanaged", pod="p-0"}', values: 0+1x100}
      - {series: 'prometheus_remote_storage_highest_timestamp_in_seconds{namespace="unmanaged", pod="p-0"}', values: 1000x100}
      - {series: 'prometheus_remote_storage_queue_highest_sent_timestamp_seconds{namespace="unmanaged", pod="p-0", remote_name="r", url="u"}', values: 400x100}
    alert_rule_test:
      - eval_time: 6h
        alertname: PrometheusTSDBCompactionsFailing
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, pod: p-0}
            exp_annotations:
              summary: Prometheus a/p-0 fails to compact its TSDB
              description: Disk usage keeps growing while compaction fails. Check whether the volume is full or faulty.
      - eval_time: 6h
        alertname: PrometheusRemoteWriteBehind
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, pod: p-0, remote_name: r, url: u}
            exp_annotations:
              summary: Remote write from a/p-0 to r is 10m 0s behind
              description: Samples that are not sent within two hours are lost. Check the endpoint, or allow more queue shards.
  - name: a split Alertmanager cluster, and failed notifications
    interval: 1m
    input_series:
      - {series: 'alertmanager_cluster_members{namespace="a", pod="a-0", alertmanager="a"}', values: 2x40}
      - {series: 'alertmanager_cluster_members{namespace="a", pod="a-1", alertmanager="a"}', values: 1x40}
      - {series: 'alertmanager_cluster_members{namespace="a", pod="b-0", alertmanager="b"}', values: 1x40}
      - {series: 'alertmanager_notifications_failed_total{namespace="a", pod="a-0", integration="slack", reason="x"}', values: 0+1x40}
      - {series: 'alertmanager_notifications_total{namespace="a", pod="a-0", integration="slack"}', values: 0+2x40}
      - {series: 'alertmanager_notifications_failed_total{namespace="a", pod="a-0", integration="email", reason="x"}', values: 0x40}
      - {series: 'alertmanager_notifications_total{namespace="a", pod="a-0", integration="email"}', values: 0+2x40}
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="a-0"}', values: 1x40}
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="a-1"}', values: 1x40}
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="b-0"}', values: 1x40}
      - {series: 'alertmanager_cluster_members{namespace="unmanaged", pod="a-0", alertmanager="a"}', values: 2x40}
      - {series: 'alertmanager_cluster_members{namespace="unmanaged", pod="a-1", alertmanager="a"}', values: 1x40}
      - {series: 'alertmanager_notifications_failed_total{namespace="unmanaged", pod="a-0", integration="slack", reason="x"}', values: 0+1x40}
      - {series: 'alertmanager_notifications_total{namespace="unmanaged", pod="a-0", integration="slack"}', values: 0+2x40}
    alert_rule_test:
      - eval_time: 30m
        alertname: AlertmanagerMembersInconsistent
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, pod: a-1, alertmanager: a}
            exp_annotations:
              summary: Alertmanager a/a-1 sees only 1 member(s) of its cluster
              description: Notifications may be duplicated and silences not replicated. Check that TCP and UDP port 9094 is open.
      - eval_time: 30m
        alertname: AlertmanagerFailedToSendAlerts
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, pod: a-0, integration: slack}
            exp_annotations:
              summary: Alertmanager a/a-0 fails to send 50% of its slack notifications
              description: Notifications may be lost. Check the Alertmanager log for the response of the receiver.
  - name: a server still fires after two days without its operator
    interval: 1m
    input_series:
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="p-0"}', values: 1 stale}
      - {series: 'prometheus_config_last_reload_successful{namespace="a", pod="p-0"}', values: 0x2900}
    alert_rule_test:
      - eval_time: 48h14m
        alertname: PrometheusBadConfig
        exp_alerts:
          - exp_labels: {severity: critical, namespace: a, pod: p-0}
            exp_annotations:
              summary: Prometheus a/p-0 failed to reload its configuration
              description: It still uses the previous configuration and would fail to restart. Check its log for the error.
  - name: a server stops firing once the running operator no longer manages it
    interval: 1m
    input_series:
      - {series: 'controller_runtime_reconcile_total{controller="prometheus-operator"}', values: 1x80}
      - {series: 'triad_managed_pod{pod_namespace="a", pod_name="p-0"}', values: 1 stale}
      - {series: 'prometheus_config_last_reload_successful{namespace="a", pod="p-0"}', values: 0x80}
    alert_rule_test:
      - {eval_time: 70m, alertname: PrometheusBadConfig}
