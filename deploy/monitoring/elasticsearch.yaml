# Alerts for Elasticsearch clusters, based on the health metrics that the operator exports.
# elasticsearch_exporter uses the same names, without the label `kind`. The alerts on nodes need spec.exporter, whose
# PodMonitor adds the label `managed_by`.
# docs/application-runbooks.md has a runbook for each alert.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: triad-elasticsearch
  namespace: triad-system
  labels:
    app.kubernetes.io/part-of: triad
spec:
  groups:
    - name: triad-elasticsearch
      rules:
        - alert: ElasticsearchDown
          expr: |
            max without (instance, pod) (last_over_time(elasticsearch_cluster_up{kind!=""}[3m])) == 0
            unless on (kind, namespace, cluster) label_join(triad:starting or triad_cluster_hibernated, "cluster", "", "name")
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} is unreachable or has no elected master"
            description: Indexing and searches may fail. Check the conditions of the resource for missing nodes.
        - alert: ElasticsearchRed
          expr: |
            min without (instance, pod) (last_over_time(elasticsearch_cluster_health_status{kind!="", color="red"}[2m])) == 1
            unless on (kind, namespace, cluster) label_join(triad:starting or triad_cluster_hibernated, "cluster", "", "name")
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} is red"
            description: At least one primary shard is unassigned. Delete nothing while its node may come back. See docs/emergencies/elasticsearch-red.md.
        - alert: ElasticsearchYellow
          expr: min without (instance, pod) (last_over_time(elasticsearch_cluster_health_status{kind!="", color="yellow"}[3m])) == 1
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} has been yellow for an hour"
            description: Replica shards are unassigned, so losing a node may lose data. Check disk usage and replica counts.
        - alert: ElasticsearchHeapHigh
          expr: |-
            elasticsearch_jvm_memory_used_bytes{managed_by="triad", area="heap"}
              / elasticsearch_jvm_memory_max_bytes{managed_by="triad", area="heap"} > 0.9
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "Elasticsearch node {{ $labels.namespace }}/{{ $labels.name }} uses over 90% of its heap"
            description: The node is about to reject requests or pause. Raise its memory, or reduce its shards or load.
        - alert: ElasticsearchDiskHigh
          expr: |-
            elasticsearch_filesystem_data_available_bytes{managed_by="triad"}
              / elasticsearch_filesystem_data_size_bytes{managed_by="triad"} < 0.15
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "The disk of Elasticsearch node {{ $labels.namespace }}/{{ $labels.name }} is over 85% full"
            description: With the default watermarks, the node gets no new shards, and writes stop at 95%. Expand its volume.
        - alert: ElasticsearchRejectsRequests
          expr: |-
            sum by (namespace, cluster, name, type) (
              rate(elasticsearch_thread_pool_rejected_count{managed_by="triad", type=~"write|search|get"}[5m])
            ) > 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "Elasticsearch node {{ $labels.namespace }}/{{ $labels.name }} rejects {{ $labels.type }} requests"
            description: A queue is full, so clients get status 429. Add nodes, or reduce the load.
        - alert: ElasticsearchExporterFailing
          expr: |-
            up{managed_by="triad", container="exporter"}
              unless on (namespace, pod) elasticsearch_jvm_memory_used_bytes{managed_by="triad"}
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "The Elasticsearch exporter {{ $labels.namespace }}/{{ $labels.pod }} has no metrics"
            description: The alerts on heap, disks and rejected requests cannot fire. Check the log of the exporter.
        # No such metric exists. absent() returns the label that enforcedNamespaceLabel adds to its selector.
        - alert: AlertRulesRestricted
          expr: absent(triad_enforcement_probe) unless vector(1)
          for: 10m
          labels:
            severity: warning
            rules: triad-elasticsearch
          annotations:
            summary: enforcedNamespaceLabel restricts the rules triad-elasticsearch to their own namespace
            description: They cannot fire for other namespaces. Add the PrometheusRule to excludedFromEnforcement.
