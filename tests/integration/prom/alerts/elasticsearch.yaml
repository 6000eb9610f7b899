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
              description: At least one primary shard is unassigned. Recover the nodes that held it before making other changes.
      - eval_time: 70m
        alertname: ElasticsearchYellow
        exp_alerts:
          - exp_labels: {severity: warning, kind: k, namespace: a, cluster: f, color: yellow}
            exp_annotations:
              summary: Elasticsearch cluster a/f has been yellow for an hour
              description: Replica shards are unassigned, so losing a node may lose data. Check disk usage and replica counts.
