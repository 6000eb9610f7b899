# Our own wording of the conditions of the PrometheusOperator* alerts. The test fills in $TARGET.
groups:
  - name: prometheus-operator
    rules:
      - alert: ListErrors
        expr: >-
          sum by (controller) (increase(prometheus_operator_list_operations_failed_total{$TARGET}[10m]))
          > 0.4 * sum by (controller) (increase(prometheus_operator_list_operations_total{$TARGET}[10m]))
      - alert: WatchErrors
        expr: >-
          sum by (controller) (increase(prometheus_operator_watch_operations_failed_total{$TARGET}[5m]))
          > 0.4 * sum by (controller) (increase(prometheus_operator_watch_operations_total{$TARGET}[5m]))
      - alert: ReconcileErrors
        expr: >-
          sum by (controller) (increase(prometheus_operator_reconcile_errors_total{$TARGET}[5m]))
          > 0.1 * sum by (controller) (increase(prometheus_operator_reconcile_operations_total{$TARGET}[5m]))
      - alert: StatusUpdateErrors
        expr: >-
          sum by (controller) (increase(prometheus_operator_status_update_errors_total{$TARGET}[5m]))
          > 0.1 * sum by (controller) (increase(prometheus_operator_status_update_operations_total{$TARGET}[5m]))
      - alert: SyncFailed
        expr: prometheus_operator_syncs{$TARGET, status="failed"} >= 1
      - alert: NodeLookupErrors
        expr: increase(prometheus_operator_node_address_lookup_errors_total{$TARGET}[5m]) > 30
      - alert: NotReady
        expr: prometheus_operator_ready{$TARGET} < 1
      - alert: RejectedResources
        expr: prometheus_operator_managed_resources{$TARGET, state="rejected"} >= 1
