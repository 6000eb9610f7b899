# Alerts for Elasticsearch clusters, based on the health metrics that the operator exports.
# elasticsearch_exporter uses the same names for other clusters, without the label `kind`.
# docs/monitoring.md has a runbook for each alert.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: triad-elasticsearch
  namespace: default
  labels:
    app.kubernetes.io/part-of: triad
spec:
  groups:
    - name: triad-elasticsearch
      rules:
        - alert: ElasticsearchDown
          expr: elasticsearch_cluster_up{kind!=""} == 0
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} is unreachable or has no elected master"
            description: Indexing and searches may fail. Check the conditions of the resource for missing nodes.
        - alert: ElasticsearchRed
          expr: elasticsearch_cluster_health_status{kind!="", color="red"} == 1
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} is red"
            description: At least one primary shard is unassigned. Recover the nodes that held it before making other changes.
        - alert: ElasticsearchYellow
          expr: elasticsearch_cluster_health_status{kind!="", color="yellow"} == 1
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} has been yellow for an hour"
            description: Replica shards are unassigned, so losing a node may lose data. Check disk usage and replica counts.
