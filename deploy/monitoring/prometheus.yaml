# Alerts for Prometheus and Alertmanager, under their customary names.
# docs/application-runbooks.md has a runbook for each alert.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: triad-prometheus
  namespace: triad-system
  labels:
    app.kubernetes.io/part-of: triad
spec:
  groups:
    - name: triad-prometheus
      rules:
        # No label of a pod tells which operator manages it, so triad exports the names of its pods.
        # The last known pods are kept while the operator is down, so that their alerts do not depend on it.
        - record: triad:managed_pod
          expr: |
            group by (namespace, pod) (
              label_join(
                label_join(last_over_time(triad_managed_pod[1h]), "namespace", "", "pod_namespace"),
                "pod", "", "pod_name"
              )
              or (
                last_over_time(triad:managed_pod[1d])
                unless on () controller_runtime_reconcile_total{controller="prometheus-operator"}
              )
            )
        # Route this alert to a dead man's switch, which pages you when it stops arriving.
        - alert: Watchdog
          expr: vector(1)
          labels:
            severity: none
          annotations:
            summary: This alert always fires, to test the alerting pipeline
            description: If it stops arriving, check Prometheus, Alertmanager and the connection between them.
        - alert: PrometheusBadConfig
          expr: |
            max_over_time(prometheus_config_last_reload_successful[5m]) == 0
            and on (namespace, pod) triad:managed_pod
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: "Prometheus {{ $labels.namespace }}/{{ $labels.pod }} failed to reload its configuration"
            description: It still uses the previous configuration and would fail to restart. Check its log for the error.
        - alert: ConfigReloaderSidecarErrors
          expr: |
            max_over_time(reloader_last_reload_successful[5m]) == 0
            and on (namespace, pod) triad:managed_pod
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "The config-reloader of {{ $labels.namespace }}/{{ $labels.pod }} failed to trigger a reload"
            description: Configuration changes are not applied. Check the log of the config-reloader container.
        - alert: PrometheusRuleFailures
          expr: |
            sum by (namespace, pod, rule_group) (increase(prometheus_rule_evaluation_failures_total[5m])) > 0
            and on (namespace, pod) triad:managed_pod
          for: 15m
          labels:
            severity: critical
          annotations:
            summary: "Prometheus {{ $labels.namespace }}/{{ $labels.pod }} fails to evaluate rule group {{ $labels.rule_group }}"
            description: Alerts whose rules fail cannot fire. Check the /rules page of Prometheus for the error.
        - alert: PrometheusNotConnectedToAlertmanagers
          expr: |
            max_over_time(prometheus_notifications_alertmanagers_discovered[5m]) < 1
            and on (namespace, pod) triad:managed_pod
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "Prometheus {{ $labels.namespace }}/{{ $labels.pod }} has not discovered any Alertmanager"
            description: Its alerts are not delivered. Check spec.alerting and its permission to list endpoints.
        - alert: PrometheusErrorSendingAlertsToAnyAlertmanager
          expr: |
            min by (namespace, pod) (
              rate(prometheus_notifications_errors_total[5m]) / rate(prometheus_notifications_sent_total[5m])
            ) > 0.03
            and on (namespace, pod) triad:managed_pod
          for: 15m
          labels:
            severity: critical
          annotations:
            summary: "Prometheus {{ $labels.namespace }}/{{ $labels.pod }} fails to send {{ $value | humanizePercentage }} of its alerts"
            description: Sending fails for every Alertmanager. Check the Prometheus log and the Alertmanager pods.
        - alert: PrometheusTSDBCompactionsFailing
          expr: |
            increase(prometheus_tsdb_compactions_failed_total[3h]) > 0
            and on (namespace, pod) triad:managed_pod
          for: 4h
          labels:
            severity: warning
          annotations:
            summary: "Prometheus {{ $labels.namespace }}/{{ $labels.pod }} fails to compact its TSDB"
            description: Disk usage keeps growing while compaction fails. Check whether the volume is full or faulty.
        - alert: PrometheusRemoteWriteBehind
          expr: |
            max_over_time(prometheus_remote_storage_highest_timestamp_in_seconds[5m])
            - ignoring (remote_name, url) group_right ()
            max_over_time(prometheus_remote_storage_queue_highest_sent_timestamp_seconds[5m])
            > 120
            and on (namespace, pod) triad:managed_pod
          for: 15m
          labels:
            severity: critical
          annotations:
            summary: "Remote write from {{ $labels.namespace }}/{{ $labels.pod }} to {{ $labels.remote_name }} is {{ $value | humanizeDuration }} behind"
            description: Samples that are not sent within two hours are lost. Check the endpoint, or allow more queue shards.
    - name: triad-alertmanager
      rules:
        - alert: AlertmanagerFailedReload
          expr: |
            max_over_time(alertmanager_config_last_reload_successful[5m]) == 0
            and on (namespace, pod) triad:managed_pod
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: "Alertmanager {{ $labels.namespace }}/{{ $labels.pod }} failed to reload its configuration"
            description: It still uses the previous configuration and would fail to restart. Check its log for the error.
        - alert: AlertmanagerMembersInconsistent
          expr: |
            max_over_time(alertmanager_cluster_members[5m])
            < on (namespace, alertmanager) group_left ()
            count by (namespace, alertmanager) (max_over_time(alertmanager_cluster_members[5m]))
            and on (namespace, pod) triad:managed_pod
          for: 15m
          labels:
            severity: critical
          annotations:
            summary: "Alertmanager {{ $labels.namespace }}/{{ $labels.pod }} sees only {{ $value }} member(s) of its cluster"
            description: Notifications may be duplicated and silences not replicated. Check that TCP and UDP port 9094 is open.
        - alert: AlertmanagerFailedToSendAlerts
          expr: |
            sum by (namespace, pod, integration) (rate(alertmanager_notifications_failed_total[5m]))
            / sum by (namespace, pod, integration) (rate(alertmanager_notifications_total[5m]))
            > 0.01
            and on (namespace, pod) triad:managed_pod
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "Alertmanager {{ $labels.namespace }}/{{ $labels.pod }} fails to send {{ $value | humanizePercentage }} of its {{ $labels.integration }} notifications"
            description: Notifications may be lost. Check the Alertmanager log for the response of the receiver.
        # No such metric exists. absent() returns the label that enforcedNamespaceLabel adds to its selector.
        - alert: AlertRulesRestricted
          expr: absent(triad_enforcement_probe) unless vector(1)
          for: 10m
          labels:
            severity: warning
            rules: triad-prometheus
          annotations:
            summary: enforcedNamespaceLabel restricts the rules triad-prometheus to their own namespace
            description: They cannot fire for other namespaces. Add the PrometheusRule to excludedFromEnforcement.
