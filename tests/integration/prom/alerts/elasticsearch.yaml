rule_files: [elasticsearch.yaml]
evaluation_interval: 1m
tests:
  - name: a cluster that is down, red or yellow
    interval: 1m
    input_series:
      - {series: 'elasticsearch_cluster_up{kind="k", namespace="a", cluster="e"}', values: 1x10 0x120}
      - {series: 'elasticsearch_cluster_health_status{kind="k", namespace="a", cluster="e", color="red"}', values: 0x10 1x120}
      - {series: 'elasticsearch_cluster_health_status{kind="k", namespace="a", cluster="f", color="yellow"}', values: 1x130}
      - {series: 'elasticsearch_cluster_health_status{kind="k", namespace="a", cluster="f", color="green"}', values: 0x130}
      # elasticsearch_exporter, for clusters that triad does not manage.
      - {series: 'elasticsearch_cluster_health_status{namespace="a", cluster="x", color="red"}', values: 1x130}
      - {series: 'elasticsearch_cluster_health_status{namespace="a", cluster="y", color="yellow"}', values: 1x130}
    alert_rule_test:
      - {eval_time: 10m, alertname: ElasticsearchDown}
      - {eval_time: 10m, alertname: ElasticsearchRed}
      - {eval_time: 50m, alertname: ElasticsearchYellow}
      - eval_time: 20m
        alertname: ElasticsearchDown
        exp_alerts:
          - exp_labels: {severity: critical, kind: k, namespace: a, cluster: e}
            exp_annotations:
              summary: Elasticsearch cluster a/e is unreachable or has no elected master
              description: Indexing and searches may fail. Check the conditions of the resource for missing nodes.
      - eval_time: 20m
        alertname: ElasticsearchRed
        exp_alerts:
          - exp_labels: {severity: critical, kind: k, namespace: a, cluster: e, color: red}
            exp_annotations:
              summary: Elasticsearch cluster a/e is red
              description: At least one primary shard is unassigned. Delete nothing while its node may come back. See docs/emergencies/elasticsearch-red.md.
      - eval_time: 70m
        alertname: ElasticsearchYellow
        exp_alerts:
          - exp_labels: {severity: warning, kind: k, namespace: a, cluster: f, color: yellow}
            exp_annotations:
              summary: Elasticsearch cluster a/f has been yellow for an hour
              description: Replica shards are unassigned, so losing a node may lose data. Check disk usage and replica counts.
  - name: nodes that are short of heap, disk or threads, and an exporter that cannot reach them
    interval: 1m
    input_series:
      - {series: 'elasticsearch_jvm_memory_used_bytes{managed_by="triad", namespace="a", cluster="e", pod="p", name="full", area="heap"}', values: 95x40}
      - {series: 'elasticsearch_jvm_memory_max_bytes{managed_by="triad", namespace="a", cluster="e", pod="p", name="full", area="heap"}', values: 100x40}
      - {series: 'elasticsearch_filesystem_data_available_bytes{managed_by="triad", namespace="a", cluster="e", name="full"}', values: 10x40}
      - {series: 'elasticsearch_filesystem_data_size_bytes{managed_by="triad", namespace="a", cluster="e", name="full"}', values: 100x40}
      - {series: 'elasticsearch_thread_pool_rejected_count{managed_by="triad", namespace="a", cluster="e", name="full", type="write"}', values: 0+5x40}
      - {series: 'elasticsearch_jvm_memory_used_bytes{managed_by="triad", namespace="a", cluster="e", pod="p", name="fine", area="heap"}', values: 50x40}
      - {series: 'elasticsearch_jvm_memory_max_bytes{managed_by="triad", namespace="a", cluster="e", pod="p", name="fine", area="heap"}', values: 100x40}
      - {series: 'elasticsearch_filesystem_data_available_bytes{managed_by="triad", namespace="a", cluster="e", name="fine"}', values: 50x40}
      - {series: 'elasticsearch_filesystem_data_size_bytes{managed_by="triad", namespace="a", cluster="e", name="fine"}', values: 100x40}
      - {series: 'elasticsearch_thread_pool_rejected_count{managed_by="triad", namespace="a", cluster="e", name="fine", type="write"}', values: 7x40}
      - {series: 'elasticsearch_thread_pool_rejected_count{namespace="a", name="other", type="write"}', values: 0+5x40}
      - {series: 'up{managed_by="triad", container="exporter", namespace="a", pod="p"}', values: 1x40}
      - {series: 'up{managed_by="triad", container="exporter", namespace="a", pod="q"}', values: 1x40}
    alert_rule_test:
      - {eval_time: 5m, alertname: ElasticsearchHeapHigh}
      - eval_time: 20m
        alertname: ElasticsearchHeapHigh
        exp_alerts:
          - exp_labels: {severity: warning, managed_by: triad, namespace: a, cluster: e, pod: p, name: full, area: heap}
            exp_annotations:
              summary: Elasticsearch node a/full uses over 90% of its heap
              description: The node is about to reject requests or pause. Raise its memory, or reduce its shards or load.
      - {eval_time: 5m, alertname: ElasticsearchDiskHigh}
      - eval_time: 20m
        alertname: ElasticsearchDiskHigh
        exp_alerts:
          - exp_labels: {severity: warning, managed_by: triad, namespace: a, cluster: e, name: full}
            exp_annotations:
              summary: The disk of Elasticsearch node a/full is over 85% full
              description: With the default watermarks, the node gets no new shards, and writes stop at 95%. Expand its volume.
      - {eval_time: 5m, alertname: ElasticsearchRejectsRequests}
      - eval_time: 20m
        alertname: ElasticsearchRejectsRequests
        exp_alerts:
          - exp_labels: {severity: warning, namespace: a, cluster: e, name: full, type: write}
            exp_annotations:
              summary: Elasticsearch node a/full rejects write requests
              description: A queue is full, so clients get status 429. Add nodes, or reduce the load.
      - {eval_time: 5m, alertname: ElasticsearchExporterFailing}
      - eval_time: 20m
        alertname: ElasticsearchExporterFailing
        exp_alerts:
          - exp_labels: {severity: warning, managed_by: triad, container: exporter, namespace: a, pod: q}
            exp_annotations:
              summary: The Elasticsearch exporter a/q has no metrics
              description: The alerts on heap, disks and rejected requests cannot fire. Check the log of the exporter.
