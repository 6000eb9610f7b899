# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
recording and alerting:
  v2-30-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: rules-recording-and-alerting/v2-30-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-30-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-2/*.yaml]
      scrape_configs: []
    rules:
      rules-recording-and-alerting-m0.yaml:
        groups:
        - interval: 1m
          name: a
          rules:
          - expr: sum by (job)(up{})
            labels: {x: '1'}
            record: job:up:sum
          - alert: Down
            annotations: {summary: '{{ $labels.job }} is down: {{ $value | humanize }}'}
            expr: up{} == 0
            for: 5m
            labels: {severity: page}
        - name: b
          rules:
          - {expr: '1', record: one}
  v2-42-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: rules-recording-and-alerting/v2-42-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-42-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-42-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-42-0-rulefiles-2/*.yaml]
      scrape_configs: []
    rules:
      rules-recording-and-alerting-m0.yaml:
        groups:
        - interval: 1m
          limit: 10
          name: a
          rules:
          - expr: sum by (job)(up{})
            labels: {x: '1'}
            record: job:up:sum
          - alert: Down
            annotations: {summary: '{{ $labels.job }} is down: {{ $value | humanize }}'}
            expr: up{} == 0
            for: 5m
            keep_firing_for: 10m
            labels: {severity: page}
        - name: b
          rules:
          - {expr: '1', record: one}
  v2-53-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: rules-recording-and-alerting/v2-53-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-53-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-2/*.yaml]
      scrape_configs: []
    rules:
      rules-recording-and-alerting-m0.yaml:
        groups:
        - interval: 1m
          limit: 10
          name: a
          query_offset: 5s
          rules:
          - expr: sum by (job)(up{})
            labels: {x: '1'}
            record: job:up:sum
          - alert: Down
            annotations: {summary: '{{ $labels.job }} is down: {{ $value | humanize }}'}
            expr: up{} == 0
            for: 5m
            keep_firing_for: 10m
            labels: {severity: page}
        - name: b
          rules:
          - {expr: '1', record: one}
  v3-0-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: rules-recording-and-alerting/v3-0-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-0-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-2/*.yaml]
      scrape_configs: []
    rules:
      rules-recording-and-alerting-m0.yaml:
        groups:
        - interval: 1m
          labels: {group: 'yes'}
          limit: 10
          name: a
          query_offset: 5s
          rules:
          - expr: sum by (job)(up{})
            labels: {x: '1'}
            record: job:up:sum
          - alert: Down
            annotations: {summary: '{{ $labels.job }} is down: {{ $value | humanize }}'}
            expr: up{} == 0
            for: 5m
            keep_firing_for: 10m
            labels: {severity: page}
        - name: b
          rules:
          - {expr: '1', record: one}
durations that say nothing:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: rules-durations-that-say-nothing/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
    rules:
      rules-durations-that-say-nothing-m0.yaml:
        groups:
        - interval: ''
          name: a
          rules:
          - {expr: '1', for: '', record: one}
no groups:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: rules-no-groups/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
    rules:
      rules-no-groups-m0.yaml: {}
      rules-no-groups-m1.yaml: {}
      rules-no-groups-m2.yaml:
        groups:
        - {name: a}
rules that cannot be:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: rules-rules-that-cannot-be/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
    rules:
      rules-rules-that-cannot-be-m5.yaml:
        groups:
        - name: a
          rules:
          - alert: x
            expr: up{}
            labels: {a-b: c}
      rules-rules-that-cannot-be-m6.yaml:
        groups:
        - name: a
          rules:
          - {expr: 'up{}', record: a-b}
      rules-rules-that-cannot-be-m7.yaml:
        groups:
        - name: a
          rules:
          - {expr: 'up{}', record: fine}
enforced namespace:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: rules-enforced-namespace/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
    rules:
      rules-enforced-namespace-m0.yaml:
        groups:
        - name: a
          rules:
          - expr: up{tenant="rules-enforced-namespace"}
            labels: {tenant: rules-enforced-namespace}
            record: a
          - expr: '{__name__="up",tenant="rules-enforced-namespace"}'
            labels: {tenant: rules-enforced-namespace}
            record: b
          - expr: sum by (job)(rate(http_requests_total{code=~"5..",tenant="rules-enforced-namespace"}[5m] offset 1m)) / on
              (job) group_left () up{tenant="rules-enforced-namespace"}
            labels: {tenant: rules-enforced-namespace}
            record: c
          - expr: up{a="b",tenant="rules-enforced-namespace"}
            labels: {tenant: rules-enforced-namespace}
            record: d
          - expr: quantile_over_time(0.9, (sum(up{tenant="rules-enforced-namespace"}))[1h:1m]) or  vector(1)
            labels: {tenant: rules-enforced-namespace}
            record: e
          - expr: label_replace(up{tenant="rules-enforced-namespace"}, "a", "$1", "b", "(.*)}{")
            labels: {tenant: rules-enforced-namespace}
            record: f
          - expr: absent(up{a="}",tenant="rules-enforced-namespace"}) unless ignoring (tenant) down{tenant="rules-enforced-namespace"}
              @ end()
            labels: {tenant: rules-enforced-namespace}
            record: g
          - expr: min_over_time({job=~".+",tenant="rules-enforced-namespace"}[5m]) * -up{tenant="rules-enforced-namespace"}
              ^ 2
            labels: {tenant: rules-enforced-namespace}
            record: h
          - expr: sum{tenant="rules-enforced-namespace"}
            labels: {tenant: rules-enforced-namespace}
            record: i
          - expr: sum by (tenant)(up{tenant="rules-enforced-namespace"}) + sum without (x)(up{tenant="rules-enforced-namespace"})
            labels: {tenant: rules-enforced-namespace}
            record: j
          - alert: K
            expr: up{a="\",b="}",tenant="rules-enforced-namespace"} == bool 0
            labels: {tenant: rules-enforced-namespace}
          - expr: '1'
            labels: {tenant: rules-enforced-namespace}
            record: l
enforced namespace and rules that cannot be:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: rules-enforced-namespace-and-rules-that-cannot-be/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
    rules:
      rules-enforced-namespace-and-rules-that-cannot-be-m1.yaml:
        groups:
        - name: a
          rules:
          - expr: up{tenant="rules-enforced-namespace-and-rules-that-cannot-be"}
            labels: {tenant: rules-enforced-namespace-and-rules-that-cannot-be}
            record: x
