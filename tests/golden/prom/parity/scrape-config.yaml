# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
static targets:
  v2-30-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-static-targets/v2-30-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-30-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-static-targets/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-static-targets/m0
        static_configs:
        - targets: ['b:1', 'a:1']
          labels: {x: 'yes'}
        - targets: [c]
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-static-targets/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-static-targets/m0
        static_configs:
        - targets: ['b:1', 'a:1']
          labels: {x: 'yes'}
        - targets: [c]
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
no discovery:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-no-discovery/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-no-discovery/m0
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
every simple field:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-every-simple-field/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-every-simple-field/m0
        honor_timestamps: true
        honor_labels: true
        metrics_path: /m
        params:
          a: [x]
          b: ['1', '2']
        enable_http2: false
        scrape_interval: 20s
        scrape_timeout: 10s
        scheme: https
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: job, action: replace, replacement: mine}
        - source_labels: [a]
          target_label: b
          action: replace
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: a
          action: drop
  v2-49-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-every-simple-field/v2-49-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-49-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-49-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-49-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-every-simple-field/m0
        honor_timestamps: true
        track_timestamps_staleness: true
        honor_labels: true
        metrics_path: /m
        params:
          a: [x]
          b: ['1', '2']
        enable_compression: false
        enable_http2: false
        scrape_interval: 20s
        scrape_timeout: 10s
        scrape_protocols: [PrometheusProto]
        scheme: https
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        keep_dropped_targets: 6
        native_histogram_bucket_limit: 100
        scrape_classic_histograms: true
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: job, action: replace, replacement: mine}
        - source_labels: [a]
          target_label: b
          action: replace
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: a
          action: drop
  v3-4-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-every-simple-field/v3-4-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-4-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-every-simple-field/m0
        honor_timestamps: true
        track_timestamps_staleness: true
        honor_labels: true
        metrics_path: /m
        params:
          a: [x]
          b: ['1', '2']
        enable_compression: false
        enable_http2: false
        scrape_interval: 20s
        scrape_timeout: 10s
        scrape_protocols: [PrometheusProto]
        fallback_scrape_protocol: PrometheusText0.0.4
        scheme: https
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        keep_dropped_targets: 6
        native_histogram_bucket_limit: 100
        native_histogram_min_bucket_factor: 1.5
        always_scrape_classic_histograms: true
        convert_classic_histograms_to_nhcb: true
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: job, action: replace, replacement: mine}
        - source_labels: [a]
          target_label: b
          action: replace
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: a
          action: drop
        metric_name_validation_scheme: utf8
        metric_name_escaping_scheme: allow-utf-8
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-every-simple-field/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-every-simple-field/m0
        honor_timestamps: true
        track_timestamps_staleness: true
        honor_labels: true
        metrics_path: /m
        params:
          a: [x]
          b: ['1', '2']
        enable_compression: false
        enable_http2: false
        scrape_interval: 20s
        scrape_timeout: 10s
        scrape_protocols: [PrometheusProto]
        fallback_scrape_protocol: PrometheusText0.0.4
        scheme: https
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        keep_dropped_targets: 6
        native_histogram_bucket_limit: 100
        native_histogram_min_bucket_factor: 1.5
        always_scrape_classic_histograms: true
        convert_classic_histograms_to_nhcb: true
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: job, action: replace, replacement: mine}
        - source_labels: [a]
          target_label: b
          action: replace
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: a
          action: drop
        metric_name_validation_scheme: utf8
        metric_name_escaping_scheme: allow-utf-8
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-every-simple-field/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-every-simple-field/m0
        honor_timestamps: true
        track_timestamps_staleness: true
        honor_labels: true
        metrics_path: /m
        params:
          a: [x]
          b: ['1', '2']
        enable_compression: false
        enable_http2: false
        scrape_interval: 20s
        scrape_timeout: 10s
        scrape_protocols: [PrometheusProto]
        fallback_scrape_protocol: PrometheusText0.0.4
        scheme: https
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        keep_dropped_targets: 6
        native_histogram_bucket_limit: 100
        native_histogram_min_bucket_factor: 1.5
        always_scrape_classic_histograms: true
        convert_classic_histograms_to_nhcb: true
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: job, action: replace, replacement: mine}
        - source_labels: [a]
          target_label: b
          action: replace
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: a
          action: drop
        metric_name_validation_scheme: utf8
        metric_name_escaping_scheme: allow-utf-8
      storage:
        tsdb:
          retention: {time: 24h}
timestamps overridden:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-timestamps-overridden/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-timestamps-overridden/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-timestamps-overridden/m1
        honor_timestamps: false
        honor_labels: false
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
credentials:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-credentials/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-credentials/m0
        basic_auth: {username: admin, password: 'p"a: #ss'}
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-credentials/m1
        authorization: {type: Bearer, credentials: t0ken}
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-credentials/m2
        oauth2: {client_id: client, client_secret: s3cret, token_url: 'https://example.com'}
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-credentials/m3
        tls_config: {ca_file: /etc/prometheus/certs/0_scrape-config-credentials_credentials_ca}
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-credentials/m4
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-credentials/m5
        proxy_url: http://proxy:3128
        no_proxy: a
        proxy_connect_header:
          X-A: [t0ken]
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
label names that cannot be:
  v2-55-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-label-names-that-cannot-be/v2-55-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-label-names-that-cannot-be/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
files:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-files/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-files/m0
        file_sd_configs:
        - files: [/a/*.yaml, b.json]
          refresh_interval: 1m
        - files: [c.yml]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
http:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-http/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-http/m0
        http_sd_configs:
        - basic_auth: {username: admin, password: 'p"a: #ss'}
          tls_config: {insecure_skip_verify: true}
          url: http://a
          refresh_interval: 1m
          follow_redirects: true
          enable_http2: false
        - authorization: {type: Bearer, credentials: t0ken}
          proxy_url: http://proxy:3128
          url: https://b
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-http/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-http/m0
        http_sd_configs:
        - basic_auth: {username: admin, password: 'p"a: #ss'}
          tls_config: {insecure_skip_verify: true}
          url: http://a
          refresh_interval: 1m
          follow_redirects: true
          enable_http2: false
        - authorization: {type: Bearer, credentials: t0ken}
          proxy_url: http://proxy:3128
          url: https://b
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-http/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-http/m0
        http_sd_configs:
        - basic_auth: {username: admin, password: 'p"a: #ss'}
          tls_config: {insecure_skip_verify: true}
          url: http://a
          refresh_interval: 1m
          follow_redirects: true
          enable_http2: false
        - authorization: {type: Bearer, credentials: t0ken}
          proxy_url: http://proxy:3128
          url: https://b
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
kubernetes:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-kubernetes/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-kubernetes/m0
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [b, a]
            own_namespace: true
          selectors:
          - {role: pod, label: a=b, field: spec.nodeName=x}
          attach_metadata: {node: true}
        - role: endpointslice
          selectors:
          - {role: service, label: a in (b)}
          - {role: endpointslice}
          attach_metadata: {node: true}
        - role: endpoints
          attach_metadata: {node: null}
        - {role: node}
        - api_server: https://api:6443
          role: service
          authorization: {type: Bearer, credentials: t0ken}
          follow_redirects: true
          enable_http2: true
          tls_config: {insecure_skip_verify: true}
        - api_server: https://api:6443
          role: ingress
          basic_auth: {username: admin, password: 'p"a: #ss'}
          namespaces:
            names: [a]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-kubernetes/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-kubernetes/m0
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [b, a]
            own_namespace: true
          selectors:
          - {role: pod, label: a=b, field: spec.nodeName=x}
          attach_metadata: {node: true}
        - role: endpointslice
          selectors:
          - {role: service, label: a in (b)}
          - {role: endpointslice}
          attach_metadata: {node: true}
        - role: endpoints
          attach_metadata: {node: null}
        - {role: node}
        - api_server: https://api:6443
          role: service
          authorization: {type: Bearer, credentials: t0ken}
          follow_redirects: true
          enable_http2: true
          tls_config: {insecure_skip_verify: true}
        - api_server: https://api:6443
          role: ingress
          basic_auth: {username: admin, password: 'p"a: #ss'}
          namespaces:
            names: [a]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-kubernetes/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-kubernetes/m0
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [b, a]
            own_namespace: true
          selectors:
          - {role: pod, label: a=b, field: spec.nodeName=x}
          attach_metadata: {node: true}
        - role: endpointslice
          selectors:
          - {role: service, label: a in (b)}
          - {role: endpointslice}
          attach_metadata: {node: true}
        - role: endpoints
          attach_metadata: {node: null}
        - {role: node}
        - api_server: https://api:6443
          role: service
          authorization: {type: Bearer, credentials: t0ken}
          follow_redirects: true
          enable_http2: true
          tls_config: {insecure_skip_verify: true}
        - api_server: https://api:6443
          role: ingress
          basic_auth: {username: admin, password: 'p"a: #ss'}
          namespaces:
            names: [a]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
kubernetes with the least settings:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-kubernetes-with-the-least-settings/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-kubernetes-with-the-least-settings/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        kubernetes_sd_configs:
        - {api_server: 'api:6443', role: pod}
        - role: pod
          tls_config: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
kubernetes that cannot be:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-kubernetes-that-cannot-be/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-kubernetes-that-cannot-be/m4
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
consul:
  v2-45-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul/v2-45-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-45-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul/m0
        consul_sd_configs:
        - tls_config: {server_name: x}
          server: consul:8500
          path_prefix: /c
          token: t0ken
          datacenter: dc
          namespace: ns
          partition: p
          scheme: https
          services: [b, a]
          tags: [d, c]
          tag_separator: ;
          node_meta: {a: '2', b: '1'}
          allow_stale: true
          refresh_interval: 1m
          follow_redirects: true
          enable_http2: true
        - {server: consul}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul/m0
        consul_sd_configs:
        - tls_config: {server_name: x}
          server: consul:8500
          path_prefix: /c
          token: t0ken
          datacenter: dc
          namespace: ns
          partition: p
          scheme: https
          services: [b, a]
          tags: [d, c]
          tag_separator: ;
          node_meta: {a: '2', b: '1'}
          allow_stale: true
          refresh_interval: 1m
          follow_redirects: true
          enable_http2: true
        - {server: consul}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul/m0
        consul_sd_configs:
        - tls_config: {server_name: x}
          server: consul:8500
          path_prefix: /c
          token: t0ken
          datacenter: dc
          namespace: ns
          partition: p
          scheme: https
          services: [b, a]
          tags: [d, c]
          tag_separator: ;
          node_meta: {a: '2', b: '1'}
          allow_stale: true
          refresh_interval: 1m
          follow_redirects: true
          enable_http2: true
        - {server: consul}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
consul that is too new:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul-that-is-too-new/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul-that-is-too-new/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        consul_sd_configs:
        - {server: a, namespace: a}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v2-44-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul-that-is-too-new/v2-44-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-44-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-44-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-44-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul-that-is-too-new/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        consul_sd_configs:
        - {server: a, namespace: a}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v2-55-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul-that-is-too-new/v2-55-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul-that-is-too-new/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        consul_sd_configs:
        - {server: a, path_prefix: /a}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-consul-that-is-too-new/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        consul_sd_configs:
        - {server: a, namespace: a}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
consul with a filter:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul-with-a-filter/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul-with-a-filter/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        consul_sd_configs:
        - {server: a, filter: Service == "x"}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
dns:
  v2-49-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-dns/v2-49-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-49-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-49-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-49-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-dns/m0
        dns_sd_configs:
        - names: [b, a]
        - names: [a]
          refresh_interval: 1m
          type: A
          port: 9100
        - names: [a]
          type: MX
          port: 1
        - names: [a]
          type: NS
          port: 1
        - names: [a]
          type: SRV
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-dns/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-dns/m0
        dns_sd_configs:
        - names: [b, a]
        - names: [a]
          refresh_interval: 1m
          type: A
          port: 9100
        - names: [a]
          type: MX
          port: 1
        - names: [a]
          type: NS
          port: 1
        - names: [a]
          type: SRV
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-dns/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-dns/m0
        dns_sd_configs:
        - names: [b, a]
        - names: [a]
          refresh_interval: 1m
          type: A
          port: 9100
        - names: [a]
          type: MX
          port: 1
        - names: [a]
          type: NS
          port: 1
        - names: [a]
          type: SRV
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
dns records that are too new:
  v2-48-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-dns-records-that-are-too-new/v2-48-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-48-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-48-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-48-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-dns-records-that-are-too-new/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        dns_sd_configs:
        - names: [a]
          port: 1
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-dns-records-that-are-too-new/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
dns without a port:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-dns-without-a-port/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-dns-without-a-port/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
ec2:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-ec2/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-ec2/m0
        ec2_sd_configs:
        - proxy_url: http://proxy:3128
          region: eu
          access_key: client
          secret_key: s3cret
          role_arn: r
          refresh_interval: 1m
          port: 1
          filters:
          - name: a
            values: [x]
          - name: b
            values: ['1', '2']
        - {region: us}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v2-41-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-ec2/v2-41-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-41-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-41-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-41-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-ec2/m0
        ec2_sd_configs:
        - proxy_url: http://proxy:3128
          region: eu
          access_key: client
          secret_key: s3cret
          role_arn: r
          refresh_interval: 1m
          port: 1
          filters:
          - name: a
            values: [x]
          - name: b
            values: ['1', '2']
          follow_redirects: true
          enable_http2: true
          tls_config: {server_name: x}
        - {region: us}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
ec2 without a region:
  v3-13-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-ec2-without-a-region/v3-13-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-13-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-13-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-13-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-ec2-without-a-region/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        ec2_sd_configs:
        - {}
        lightsail_sd_configs:
        - {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
  v3-14-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-ec2-without-a-region/v3-14-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-14-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-14-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-14-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-ec2-without-a-region/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        ec2_sd_configs:
        - {}
        lightsail_sd_configs:
        - {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
azure:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-azure/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-azure/m0
        azure_sd_configs:
        - {environment: AzurePublicCloud, authentication_method: OAuth, subscription_id: s, tenant_id: t, client_id: c, client_secret: s3cret,
          resource_group: g, refresh_interval: 1m, port: 1}
        - {authentication_method: ManagedIdentity, subscription_id: s}
        - {authentication_method: SDK, subscription_id: s}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
azure that cannot be:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-azure-that-cannot-be/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-azure-that-cannot-be/m2
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        azure_sd_configs:
        - {authentication_method: ManagedIdentity, subscription_id: s, resource_group: g}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-azure-that-cannot-be/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-azure-that-cannot-be/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        azure_sd_configs:
        - {authentication_method: SDK, subscription_id: s}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-azure-that-cannot-be/m2
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        azure_sd_configs:
        - {authentication_method: ManagedIdentity, subscription_id: s, resource_group: g}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-azure-that-cannot-be/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-azure-that-cannot-be/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        azure_sd_configs:
        - {authentication_method: SDK, subscription_id: s}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-azure-that-cannot-be/m2
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        azure_sd_configs:
        - {authentication_method: ManagedIdentity, subscription_id: s, resource_group: g}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
gce:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-gce/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-gce/m0
        gce_sd_configs:
        - {project: p, zone: z, filter: f, refresh_interval: 1m, port: 1, tag_separator: ;}
        - {project: p, zone: z}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
openstack:
  v3-1-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-openstack/v3-1-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-1-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-1-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-1-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-openstack/m0
        openstack_sd_configs:
        - role: instance
          region: r
          identity_endpoint: http://a
          username: u
          userid: i
          password: 'p"a: #ss'
          domain_name: d
          domain_id: di
          project_name: p
          project_id: pi
          application_credential_name: acn
          application_credential_id: aci
          application_credential_secret: s3cret
          all_tenants: true
          refresh_interval: 1m
          port: 1
          availability: public
          tls_config: {server_name: x}
        - {role: hypervisor, region: r}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-2-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-openstack/v3-2-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-2-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-2-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-2-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-openstack/m0
        openstack_sd_configs:
        - role: instance
          region: r
          identity_endpoint: http://a
          username: u
          userid: i
          password: 'p"a: #ss'
          domain_name: d
          domain_id: di
          project_name: p
          project_id: pi
          application_credential_name: acn
          application_credential_id: aci
          application_credential_secret: s3cret
          all_tenants: true
          refresh_interval: 1m
          port: 1
          availability: public
          tls_config: {server_name: x}
        - {role: hypervisor, region: r}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-openstack/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        openstack_sd_configs:
        - {role: loadbalancer, region: r}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
digital ocean:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-digital-ocean/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-digital-ocean/m0
        digitalocean_sd_configs:
        - authorization: {type: Bearer, credentials: t0ken}
          proxy_url: http://proxy:3128
          follow_redirects: true
          enable_http2: true
          tls_config: {server_name: x}
          port: 1
          refresh_interval: 1m
        - {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
kuma:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-kuma/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-kuma/m0
        kuma_sd_configs:
        - server: http://a
          follow_redirects: true
          enable_http2: true
          tls_config: {server_name: x}
          refresh_interval: 1m
          fetch_timeout: 2m
          client_id: c
        - basic_auth: {username: admin, password: 'p"a: #ss'}
          server: http://b
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
kuma without a host:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-kuma-without-a-host/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-kuma-without-a-host/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
eureka:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-eureka/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-eureka/m0
        eureka_sd_configs:
        - follow_redirects: true
          enable_http2: true
          tls_config: {server_name: x}
          refresh_interval: 1m
          server: http://a
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
docker:
  v2-54-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-docker/v2-54-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-54-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v2-54-1:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-docker/v2-54-1, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-54-1-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-54-1-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-54-1-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-docker/m0
        docker_sd_configs:
        - filters:
          - name: a
            values: [x]
          - name: b
            values: ['1']
          host: unix:///var/run/docker.sock
          tls_config: {server_name: x}
          port: 1
          host_networking_host: h
          match_first_network: true
          refresh_interval: 1m
          follow_redirects: true
          enable_http2: true
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
docker swarm:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-docker-swarm/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-docker-swarm/m0
        dockerswarm_sd_configs:
        - filters:
          - name: b
            values: ['1']
          host: http://a
          tls_config: {server_name: x}
          role: tasks
          port: 1
          refresh_interval: 1m
          follow_redirects: true
          enable_http2: true
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
linode:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-linode/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-linode/m0
        linode_sd_configs:
        - authorization: {type: Bearer, credentials: t0ken}
          port: 1
          region: r
          enable_http2: true
          tag_separator: ;
          refresh_interval: 1m
          follow_redirects: true
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
hetzner:
  v3-4-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-hetzner/v3-4-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-4-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-4-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-hetzner/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-hetzner/m0
        hetzner_sd_configs:
        - authorization: {type: Bearer, credentials: t0ken}
          role: hcloud
          follow_redirects: true
          enable_http2: true
          port: 1
          refresh_interval: 1m
          label_selector: a=b
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-hetzner/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-hetzner/m0
        hetzner_sd_configs:
        - authorization: {type: Bearer, credentials: t0ken}
          role: hcloud
          follow_redirects: true
          enable_http2: true
          port: 1
          refresh_interval: 1m
          label_selector: a=b
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
nomad:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-nomad/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-nomad/m0
        nomad_sd_configs:
        - server: http://a
          allow_stale: true
          namespace: n
          refresh_interval: 1m
          region: r
          tag_separator: ;
          follow_redirects: true
          enable_http2: true
          tls_config: {server_name: x}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
puppetdb:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-puppetdb/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-puppetdb/m0
        puppetdb_sd_configs:
        - url: https://a
          query: resources { }
          include_parameters: true
          port: 1
          refresh_interval: 1m
          follow_redirects: true
          tls_config: {server_name: x}
          enable_http2: true
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
lightsail:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-lightsail/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-lightsail/m0
        lightsail_sd_configs:
        - region: r
          endpoint: e
          port: 1
          refresh_interval: 1m
          access_key: client
          secret_key: s3cret
          role_arn: a
          tls_config: {server_name: x}
          follow_redirects: true
          enable_http2: true
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
ovhcloud:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-ovhcloud/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-ovhcloud/m0
        ovhcloud_sd_configs:
        - {application_key: a, application_secret: s3cret, consumer_key: t0ken, service: vps, endpoint: ovh-eu, refresh_interval: 1m}
        - {application_key: a, application_secret: s3cret, consumer_key: t0ken, service: dedicated_server}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
scaleway:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-scaleway/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-scaleway/m0
        scaleway_sd_configs:
        - access_key: SCW00000000000000000
          secret_key: 00000000-0000-0000-0000-000000000001
          project_id: 00000000-0000-0000-0000-000000000000
          role: baremetal
          port: 1
          api_url: http://a
          zone: fr-par-1
          name_filter: n
          tags_filter: [b, a]
          refresh_interval: 1m
          tls_config: {server_name: x}
          follow_redirects: true
          enable_http2: true
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
ionos:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-ionos/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-ionos/m0
        ionos_sd_configs:
        - authorization: {type: Bearer, credentials: t0ken}
          tls_config: {server_name: x}
          datacenter_id: d
          follow_redirects: true
          enable_http2: true
          port: 1
          refresh_interval: 1m
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
body size:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-body-size/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-body-size/m0
        body_size_limit: 7MB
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
        external_labels: {prometheus: scrape-config-body-size/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-body-size/m0
        body_size_limit: 7MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
body size with an enforced limit:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-body-size-with-an-enforced-limit/v3-16-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 70MB
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-body-size-with-an-enforced-limit/m0
        body_size_limit: 69MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-body-size-with-an-enforced-limit/m1
        body_size_limit: 70MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-body-size-with-an-enforced-limit/m2
        body_size_limit: '0'
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
consul with a health filter:
  v3-10-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul-with-a-health-filter/v3-10-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-10-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul-with-a-health-filter/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-11-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul-with-a-health-filter/v3-11-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-11-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul-with-a-health-filter/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
  v3-11-1:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul-with-a-health-filter/v3-11-1, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-11-1-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-11-1-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-11-1-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul-with-a-health-filter/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
  v3-11-2:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul-with-a-health-filter/v3-11-2, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-11-2-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-11-2-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-11-2-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul-with-a-health-filter/m0
        scheme: https
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        consul_sd_configs:
        - {server: a, scheme: https, health_filter: Service.Port == 80}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-consul-with-a-health-filter/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-consul-with-a-health-filter/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-consul-with-a-health-filter/m0
        scheme: https
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        consul_sd_configs:
        - {server: a, scheme: https, health_filter: Service.Port == 80}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-consul-with-a-health-filter/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
azure with a workload identity:
  v3-10-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-azure-with-a-workload-identity/v3-10-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-10-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-azure-with-a-workload-identity/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-11-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-azure-with-a-workload-identity/v3-11-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-11-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-azure-with-a-workload-identity/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        azure_sd_configs:
        - {authentication_method: WorkloadIdentity, subscription_id: s}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-azure-with-a-workload-identity/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-azure-with-a-workload-identity/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-azure-with-a-workload-identity/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        azure_sd_configs:
        - {authentication_method: WorkloadIdentity, subscription_id: s}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-azure-with-a-workload-identity/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
label names in utf8:
  v2-55-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-label-names-in-utf8/v2-55-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-0-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-label-names-in-utf8/v3-0-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-0-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8/m0
        static_configs:
        - targets: [a]
          labels: {a.b: c}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8/m1
        static_configs:
        - targets: [a]
          labels: {a.b: c}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        metric_name_validation_scheme: legacy
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8/m2
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: a.b, replacement: c, action: replace}
        metric_name_validation_scheme: legacy
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8/m3
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: a.b, replacement: c, action: replace}
        metric_name_validation_scheme: utf8
label names in utf8 by job:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-label-names-in-utf8-by-job/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8-by-job/m0
        static_configs:
        - targets: [a]
          labels: {a.b: c}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8-by-job/m1
        static_configs:
        - targets: [a]
          labels: {a.b: c}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        metric_name_validation_scheme: legacy
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8-by-job/m2
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: a.b, replacement: c, action: replace}
        metric_name_validation_scheme: legacy
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8-by-job/m3
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: a.b, replacement: c, action: replace}
        metric_name_validation_scheme: utf8
      storage:
        tsdb:
          retention: {time: 24h}
label names in utf8 with legacy names:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-label-names-in-utf8-with-legacy-names/v3-16-0, prometheus_replica: $(POD_NAME)}
        metric_name_validation_scheme: legacy
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8-with-legacy-names/m0
        static_configs:
        - targets: [a]
          labels: {a.b: c}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8-with-legacy-names/m1
        static_configs:
        - targets: [a]
          labels: {a.b: c}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        metric_name_validation_scheme: legacy
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8-with-legacy-names/m2
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: a.b, replacement: c, action: replace}
        metric_name_validation_scheme: legacy
      - job_name: scrapeConfig/scrape-config-label-names-in-utf8-with-legacy-names/m3
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: a.b, replacement: c, action: replace}
        metric_name_validation_scheme: utf8
      storage:
        tsdb:
          retention: {time: 24h}
legacy names:
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-legacy-names/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-legacy-names/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        metric_name_validation_scheme: legacy
  v3-14-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-config-legacy-names/v3-14-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-14-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-14-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-14-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/scrape-config-legacy-names/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        metric_name_validation_scheme: legacy
      storage:
        tsdb:
          retention: {time: 24h}
