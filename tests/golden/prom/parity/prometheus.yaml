# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
nothing selected:
  v2-30-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-nothing-selected/v2-30-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-30-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v2-55-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-nothing-selected/v2-55-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-nothing-selected/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-nothing-selected/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
no selectors:
  v3-16-0: {configuration: null}
no rules selected:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-no-rules-selected/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      scrape_configs:
      - job_name: serviceMonitor/prometheus-no-rules-selected/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-no-rules-selected]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      storage:
        tsdb:
          retention: {time: 24h}
global section:
  v2-15-0:
    configuration:
      global:
        scrape_interval: 1m
        scrape_timeout: 20s
        external_labels: {prometheus: prometheus-global-section/v2-15-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 2m
      rule_files: [/etc/prometheus/rules/prometheus-v2-15-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-15-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-15-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v2-16-0:
    configuration:
      global:
        scrape_interval: 1m
        scrape_timeout: 20s
        external_labels: {prometheus: prometheus-global-section/v2-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 2m
        query_log_file: /var/log/prometheus/query.log
      rule_files: [/etc/prometheus/rules/prometheus-v2-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v2-49-0:
    configuration:
      global:
        scrape_interval: 1m
        scrape_timeout: 20s
        scrape_protocols: [PrometheusText0.0.4]
        external_labels: {prometheus: prometheus-global-section/v2-49-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 2m
        query_log_file: /var/log/prometheus/query.log
      rule_files: [/etc/prometheus/rules/prometheus-v2-49-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-49-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-49-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v2-53-0:
    configuration:
      global:
        scrape_interval: 1m
        scrape_timeout: 20s
        scrape_protocols: [PrometheusText0.0.4]
        external_labels: {prometheus: prometheus-global-section/v2-53-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 2m
        rule_query_offset: 5s
        query_log_file: /var/log/prometheus/query.log
      runtime: {gogc: 50}
      rule_files: [/etc/prometheus/rules/prometheus-v2-53-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v2-55-0:
    configuration:
      global:
        scrape_interval: 1m
        scrape_timeout: 20s
        scrape_protocols: [PrometheusText0.0.4]
        external_labels: {prometheus: prometheus-global-section/v2-55-0, prometheus_replica: $(POD_NAME)}
        scrape_failure_log_file: /var/log/prometheus/failures.log
        evaluation_interval: 2m
        rule_query_offset: 5s
        query_log_file: /var/log/prometheus/query.log
      runtime: {gogc: 50}
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-0-0:
    configuration:
      global:
        scrape_interval: 1m
        scrape_timeout: 20s
        scrape_protocols: [PrometheusText1.0.0, PrometheusText0.0.4]
        external_labels: {prometheus: prometheus-global-section/v3-0-0, prometheus_replica: $(POD_NAME)}
        scrape_failure_log_file: /var/log/prometheus/failures.log
        metric_name_validation_scheme: legacy
        evaluation_interval: 2m
        rule_query_offset: 5s
        query_log_file: /var/log/prometheus/query.log
      runtime: {gogc: 50}
      rule_files: [/etc/prometheus/rules/prometheus-v3-0-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-4-0:
    configuration:
      global:
        scrape_interval: 1m
        scrape_timeout: 20s
        scrape_protocols: [PrometheusText1.0.0, PrometheusText0.0.4]
        external_labels: {prometheus: prometheus-global-section/v3-4-0, prometheus_replica: $(POD_NAME)}
        scrape_failure_log_file: /var/log/prometheus/failures.log
        metric_name_validation_scheme: legacy
        metric_name_escaping_scheme: dots
        convert_classic_histograms_to_nhcb: true
        evaluation_interval: 2m
        rule_query_offset: 5s
        query_log_file: /var/log/prometheus/query.log
      runtime: {gogc: 50}
      rule_files: [/etc/prometheus/rules/prometheus-v3-4-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-5-0:
    configuration:
      global:
        scrape_interval: 1m
        scrape_timeout: 20s
        scrape_protocols: [PrometheusText1.0.0, PrometheusText0.0.4]
        external_labels: {prometheus: prometheus-global-section/v3-5-0, prometheus_replica: $(POD_NAME)}
        scrape_failure_log_file: /var/log/prometheus/failures.log
        metric_name_validation_scheme: legacy
        metric_name_escaping_scheme: dots
        convert_classic_histograms_to_nhcb: true
        always_scrape_classic_histograms: true
        evaluation_interval: 2m
        rule_query_offset: 5s
        query_log_file: /var/log/prometheus/query.log
      runtime: {gogc: 50}
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-16-0:
    configuration:
      global:
        scrape_interval: 1m
        scrape_timeout: 20s
        scrape_protocols: [PrometheusText1.0.0, PrometheusText0.0.4]
        external_labels: {prometheus: prometheus-global-section/v3-16-0, prometheus_replica: $(POD_NAME)}
        scrape_failure_log_file: /var/log/prometheus/failures.log
        metric_name_validation_scheme: legacy
        metric_name_escaping_scheme: dots
        convert_classic_histograms_to_nhcb: true
        always_scrape_classic_histograms: true
        evaluation_interval: 2m
        rule_query_offset: 5s
        query_log_file: /var/log/prometheus/query.log
      runtime: {gogc: 50}
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
log files elsewhere:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-log-files-elsewhere/v3-16-0, prometheus_replica: $(POD_NAME)}
        scrape_failure_log_file: /var/log/prometheus/failures.log
        evaluation_interval: 30s
        query_log_file: /data/query.log
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
runtime that says nothing:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-runtime-that-says-nothing/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      runtime: {}
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
external labels:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {a: 'yes', prometheus: prometheus-external-labels/v3-16-0, prometheus_replica: $(POD_NAME), region: eu}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
external labels renamed:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {copy.x: $(POD_NAME), prometheus: mine, server: prometheus-external-labels-renamed/v3-16-0}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: copy\.x}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [prometheus-external-labels-renamed]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: a
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
external labels turned off:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      alerting:
        alert_relabel_configs: []
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [prometheus-external-labels-turned-off]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: a
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
storage:
  v2-28-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-storage/v2-28-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-28-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-28-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-28-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v2-29-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-storage/v2-29-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-29-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-29-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-29-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        exemplars: {max_exemplars: 1000}
  v2-39-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-storage/v2-39-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-39-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-39-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-39-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        exemplars: {max_exemplars: 1000}
        tsdb: {out_of_order_time_window: 10m}
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-storage/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        exemplars: {max_exemplars: 1000}
        tsdb: {out_of_order_time_window: 10m}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-storage/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        exemplars: {max_exemplars: 1000}
        tsdb:
          out_of_order_time_window: 10m
          retention: {time: 24h}
tracing:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-tracing/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      tracing:
        endpoint: otel:4317
        client_type: grpc
        sampling_fraction: 0.1
        insecure: true
        headers: {X-A: b}
        compression: gzip
        timeout: 5s
        tls_config: {ca_file: /etc/prometheus/certs/0_prometheus-tracing_credentials_ca}
tracing in short:
  v2-30-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-tracing-in-short/v2-30-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-30-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-2/*.yaml]
      scrape_configs: []
      tracing: {endpoint: 'otel:4317'}
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-tracing-in-short/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      tracing: {endpoint: 'otel:4317'}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-tracing-in-short/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      tracing: {endpoint: 'otel:4317'}
otlp:
  v2-54-0: {configuration: null}
  v2-55-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp/v2-55-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp:
        promote_resource_attributes: [service.name, a]
  v3-0-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp/v3-0-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-0-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp:
        promote_resource_attributes: [service.name, a]
        translation_strategy: UnderscoreEscapingWithSuffixes
  v3-1-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp/v3-1-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-1-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-1-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-1-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp:
        promote_resource_attributes: [service.name, a]
        translation_strategy: UnderscoreEscapingWithSuffixes
        keep_identifying_resource_attributes: true
  v3-4-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp/v3-4-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-4-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp:
        promote_resource_attributes: [service.name, a]
        translation_strategy: UnderscoreEscapingWithSuffixes
        keep_identifying_resource_attributes: true
        convert_histograms_to_nhcb: true
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp:
        promote_resource_attributes: [service.name, a]
        translation_strategy: UnderscoreEscapingWithSuffixes
        keep_identifying_resource_attributes: true
        convert_histograms_to_nhcb: true
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      otlp:
        promote_resource_attributes: [service.name, a]
        translation_strategy: UnderscoreEscapingWithSuffixes
        keep_identifying_resource_attributes: true
        convert_histograms_to_nhcb: true
otlp with all attributes:
  v3-4-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-with-all-attributes/v3-4-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-4-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-with-all-attributes/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp:
        promote_all_resource_attributes: true
        ignore_resource_attributes: [a]
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-with-all-attributes/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      otlp:
        promote_all_resource_attributes: true
        ignore_resource_attributes: [a]
otlp without translation:
  v3-3-0: {configuration: null}
  v3-4-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-without-translation/v3-4-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-4-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp: {translation_strategy: NoTranslation}
otlp that contradicts itself:
  v3-16-0: {configuration: null}
otlp that contradicts the names:
  v3-16-0: {configuration: null}
otlp that says nothing:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-that-says-nothing/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
shards:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-shards/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-shards/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-shards]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: 0|1|2
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 3
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/prometheus-shards/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [prometheus-shards]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: prometheus-shards/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: 0|1|2
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 3
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/prometheus-shards/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: 0|1|2
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 3
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/prometheus-shards/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [a]
          target_label: b
          modulus: 2
          action: hashmod
      storage:
        tsdb:
          retention: {time: 24h}
additional configuration:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-additional-configuration/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-additional-configuration/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-additional-configuration]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: one
        static_configs:
        - targets: [a]
          labels: {x: 'yes', z: 8}
        relabel_configs:
        - source_labels: [a]
          target_label: b
      - job_name: two
        scrape_interval: 5s
        relabel_configs:
        - source_labels: [a]
          modulus: 2
          target_label: b
          action: hashmod
      - {job_name: three}
      storage:
        tsdb:
          retention: {time: 24h}
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        - source_labels: [a]
          target_label: b
        alertmanagers:
        - static_configs:
          - targets: ['am:9093']
additional configuration with shards:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-additional-configuration-with-shards/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: one
        static_configs:
        - targets: [a]
          labels: {x: 'yes', z: 8}
        relabel_configs:
        - source_labels: [a]
          target_label: b
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: 0|1
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 2
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: two
        scrape_interval: 5s
        relabel_configs:
        - source_labels: [a]
          modulus: 2
          target_label: b
          action: hashmod
      - job_name: three
        relabel_configs:
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: 0|1
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 2
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      storage:
        tsdb:
          retention: {time: 24h}
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        - source_labels: [a]
          target_label: b
        alertmanagers:
        - static_configs:
          - targets: ['am:9093']
additional configuration missing:
  v3-16-0: {configuration: null}
additional configuration missing and optional:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-additional-configuration-missing-and-optional/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
additional configuration that is no list:
  v3-16-0: {configuration: null}
api server elsewhere:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-api-server-elsewhere/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-api-server-elsewhere/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-api-server-elsewhere]
          api_server: https://api:6443
          authorization: {type: Bearer, credentials_file: /token}
          tls_config: {ca_file: /ca}
          proxy_url: http://proxy:3128
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/prometheus-api-server-elsewhere/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [prometheus-api-server-elsewhere]
          api_server: https://api:6443
          authorization: {type: Bearer, credentials_file: /token}
          tls_config: {ca_file: /ca}
          proxy_url: http://proxy:3128
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: prometheus-api-server-elsewhere/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: probe/prometheus-api-server-elsewhere/m0
        honor_timestamps: true
        metrics_path: /probe
        kubernetes_sd_configs:
        - role: ingress
          namespaces:
            names: [prometheus-api-server-elsewhere]
          api_server: https://api:6443
          authorization: {type: Bearer, credentials_file: /token}
          tls_config: {ca_file: /ca}
          proxy_url: http://proxy:3128
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__meta_kubernetes_ingress_scheme, __address__, __meta_kubernetes_ingress_path]
          separator: ;
          regex: (.+);(.+);(.+)
          target_label: __param_target
          replacement: ${1}://${2}${3}
          action: replace
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_ingress_name]
          target_label: ingress
        - source_labels: [__address__]
          separator: ;
          regex: (.*)
          target_label: __tmp_ingress_address
          replacement: $1
          action: replace
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      storage:
        tsdb:
          retention: {time: 24h}
api server with credentials:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-api-server-with-credentials/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-api-server-with-credentials/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-api-server-with-credentials]
          api_server: https://api:6443
          basic_auth: {username: admin, password: 'p"a: #ss'}
          tls_config: {ca_file: /etc/prometheus/certs/0_prometheus-api-server-with-credentials_credentials_ca}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      storage:
        tsdb:
          retention: {time: 24h}
api server with deprecated fields:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-api-server-with-deprecated-fields/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-api-server-with-deprecated-fields/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-api-server-with-deprecated-fields]
          api_server: https://api:6443
          bearer_token: abc
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      storage:
        tsdb:
          retention: {time: 24h}
timeout longer than interval:
  v3-16-0: {configuration: null}
timeout longer than the default interval:
  v3-16-0: {configuration: null}
native histograms:
  v3-7-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-native-histograms/v3-7-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-7-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-7-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-7-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-native-histograms/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-native-histograms]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: serviceMonitor/prometheus-native-histograms/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-native-histograms]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/prometheus-native-histograms/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [prometheus-native-histograms]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: prometheus-native-histograms/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: probe/prometheus-native-histograms/m0
        honor_timestamps: true
        metrics_path: /probe
        static_configs:
        - targets: [example.com]
          labels: {namespace: prometheus-native-histograms}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/prometheus-native-histograms/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-8-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-native-histograms/v3-8-0, prometheus_replica: $(POD_NAME)}
        scrape_native_histograms: true
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-8-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-8-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-8-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-native-histograms/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-native-histograms]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
        scrape_native_histograms: false
      - job_name: serviceMonitor/prometheus-native-histograms/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-native-histograms]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/prometheus-native-histograms/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [prometheus-native-histograms]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: prometheus-native-histograms/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
        scrape_native_histograms: true
      - job_name: probe/prometheus-native-histograms/m0
        honor_timestamps: true
        metrics_path: /probe
        scrape_native_histograms: true
        static_configs:
        - targets: [example.com]
          labels: {namespace: prometheus-native-histograms}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/prometheus-native-histograms/m0
        scrape_native_histograms: true
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-native-histograms/v3-16-0, prometheus_replica: $(POD_NAME)}
        scrape_native_histograms: true
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-native-histograms/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-native-histograms]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
        scrape_native_histograms: false
      - job_name: serviceMonitor/prometheus-native-histograms/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-native-histograms]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/prometheus-native-histograms/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [prometheus-native-histograms]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: prometheus-native-histograms/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
        scrape_native_histograms: true
      - job_name: probe/prometheus-native-histograms/m0
        honor_timestamps: true
        metrics_path: /probe
        scrape_native_histograms: true
        static_configs:
        - targets: [example.com]
          labels: {namespace: prometheus-native-histograms}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/prometheus-native-histograms/m0
        scrape_native_histograms: true
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
extra scrape metrics:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-extra-scrape-metrics/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-extra-scrape-metrics/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: serviceMonitor/prometheus-extra-scrape-metrics/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/prometheus-extra-scrape-metrics/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: prometheus-extra-scrape-metrics/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: probe/prometheus-extra-scrape-metrics/m0
        honor_timestamps: true
        metrics_path: /probe
        static_configs:
        - targets: [example.com]
          labels: {namespace: prometheus-extra-scrape-metrics}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/prometheus-extra-scrape-metrics/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-9-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-extra-scrape-metrics/v3-9-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-9-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-9-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-9-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-extra-scrape-metrics/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: serviceMonitor/prometheus-extra-scrape-metrics/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/prometheus-extra-scrape-metrics/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: prometheus-extra-scrape-metrics/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: probe/prometheus-extra-scrape-metrics/m0
        honor_timestamps: true
        metrics_path: /probe
        static_configs:
        - targets: [example.com]
          labels: {namespace: prometheus-extra-scrape-metrics}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/prometheus-extra-scrape-metrics/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-10-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-extra-scrape-metrics/v3-10-0, prometheus_replica: $(POD_NAME)}
        extra_scrape_metrics: true
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-10-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-extra-scrape-metrics/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
        extra_scrape_metrics: false
      - job_name: serviceMonitor/prometheus-extra-scrape-metrics/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/prometheus-extra-scrape-metrics/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: prometheus-extra-scrape-metrics/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
        extra_scrape_metrics: true
      - job_name: probe/prometheus-extra-scrape-metrics/m0
        honor_timestamps: true
        metrics_path: /probe
        extra_scrape_metrics: true
        static_configs:
        - targets: [example.com]
          labels: {namespace: prometheus-extra-scrape-metrics}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/prometheus-extra-scrape-metrics/m0
        extra_scrape_metrics: true
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-extra-scrape-metrics/v3-16-0, prometheus_replica: $(POD_NAME)}
        extra_scrape_metrics: true
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/prometheus-extra-scrape-metrics/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
        extra_scrape_metrics: false
      - job_name: serviceMonitor/prometheus-extra-scrape-metrics/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpoint_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpoint_address_target_kind, __meta_kubernetes_endpoint_address_target_name]
          separator: ;
          regex: Pod;(.*)
          replacement: ${1}
          target_label: pod
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_service_name]
          target_label: service
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - source_labels: [__meta_kubernetes_service_name]
          target_label: job
          replacement: ${1}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/prometheus-extra-scrape-metrics/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [prometheus-extra-scrape-metrics]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: prometheus-extra-scrape-metrics/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__address__, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
        extra_scrape_metrics: true
      - job_name: probe/prometheus-extra-scrape-metrics/m0
        honor_timestamps: true
        metrics_path: /probe
        extra_scrape_metrics: true
        static_configs:
        - targets: [example.com]
          labels: {namespace: prometheus-extra-scrape-metrics}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 1
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/prometheus-extra-scrape-metrics/m0
        extra_scrape_metrics: true
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
histograms and extra metrics turned off:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-histograms-and-extra-metrics-turned-off/v3-16-0, prometheus_replica: $(POD_NAME)}
        scrape_native_histograms: false
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
database settings:
  v3-9-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-database-settings/v3-9-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-9-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-9-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-9-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-10-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-database-settings/v3-10-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-10-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb: {stale_series_compaction_threshold: 0.5}
  v3-12-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-database-settings/v3-12-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-12-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-12-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-12-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          stale_series_compaction_threshold: 0.5
          retention: {time: 24h}
  v3-13-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-database-settings/v3-13-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-13-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-13-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-13-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          stale_series_compaction_threshold: 0.5
          chunk_encoding: {floats: xor2}
          retention: {time: 24h}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-database-settings/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          stale_series_compaction_threshold: 0.5
          chunk_encoding: {floats: xor2}
          retention: {time: 24h}
database settings that change nothing:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-database-settings-that-change-nothing/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          stale_series_compaction_threshold: 0
          retention: {time: 24h}
plain chunks:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-plain-chunks/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          stale_series_compaction_threshold: 1
          chunk_encoding: {floats: xor}
          retention: {time: 24h}
plain chunks with start timestamps:
  v3-12-0: {configuration: null}
  v3-16-0: {configuration: null}
stale series above one:
  v3-9-0: {configuration: null}
  v3-16-0: {configuration: null}
stale series below zero:
  v3-16-0: {configuration: null}
tracing in upper case:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-tracing-in-upper-case/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      tracing: {endpoint: 'otel:4317', client_type: grpc, compression: gzip}
tracing over http:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-tracing-over-http/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      tracing: {endpoint: 'otel:4318', client_type: http}
tracing above one:
  v3-16-0: {configuration: null}
otlp label names:
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-label-names/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-6-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-label-names/v3-6-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-6-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-6-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-6-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp: {promote_scope_metadata: true}
  v3-7-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-label-names/v3-7-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-7-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-7-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-7-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp: {promote_scope_metadata: true}
  v3-8-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-label-names/v3-8-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-8-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-8-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-8-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp: {promote_scope_metadata: true, label_name_underscore_sanitization: false, label_name_preserve_multiple_underscores: false}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-label-names/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      otlp: {promote_scope_metadata: true, label_name_underscore_sanitization: false, label_name_preserve_multiple_underscores: false}
otlp without suffixes:
  v2-55-0: {configuration: null}
  v3-5-0: {configuration: null}
  v3-6-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-without-suffixes/v3-6-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-6-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-6-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-6-0-rulefiles-2/*.yaml]
      scrape_configs: []
      otlp: {translation_strategy: UnderscoreEscapingWithoutSuffixes}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-without-suffixes/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      otlp: {translation_strategy: UnderscoreEscapingWithoutSuffixes}
otlp without translation and with legacy names:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-otlp-without-translation-and-with-legacy-names/v3-16-0, prometheus_replica: $(POD_NAME)}
        metric_name_validation_scheme: legacy
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      otlp: {translation_strategy: NoTranslation}
external labels in utf8:
  v2-55-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {a.b: c, prometheus: prometheus-external-labels-in-utf8/v2-55-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {a.b: c, prometheus: prometheus-external-labels-in-utf8/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
external labels in utf8 with legacy names:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {a.b: c, prometheus: prometheus-external-labels-in-utf8-with-legacy-names/v3-16-0, prometheus_replica: $(POD_NAME)}
        metric_name_validation_scheme: legacy
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
log level:
  v3-14-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-log-level/v3-14-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-14-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-14-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-14-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
  v3-15-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-log-level/v3-15-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      runtime: {log_level: debug}
      rule_files: [/etc/prometheus/rules/prometheus-v3-15-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-15-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-15-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-log-level/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      runtime: {log_level: debug}
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
log level and garbage collection:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: prometheus-log-level-and-garbage-collection/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      runtime: {gogc: 50, log_level: info}
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
