# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
of a prometheus:
  v2-55-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: values-of-a-prometheus/v2-55-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/values-of-a-prometheus/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [values-of-a-prometheus]
          api_version: v1
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: a
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [values-of-a-prometheus]
          api_version: v2
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: b
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: values-of-a-prometheus/v3-16-0, prometheus_replica: $(POD_NAME)}
        metric_name_escaping_scheme: underscores
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/values-of-a-prometheus/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        metric_name_escaping_scheme: values
      storage:
        tsdb:
          retention: {time: 24h}
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [values-of-a-prometheus]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: a
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [values-of-a-prometheus]
          api_version: v2
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: b
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
of monitors:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: values-of-monitors/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/values-of-monitors/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [values-of-monitors]
        scheme: http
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
          regex: a
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: values-of-monitors/m0}
        - {target_label: endpoint, replacement: a}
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
        scrape_protocols: [OpenMetricsText0.0.1, OpenMetricsText1.0.0]
      - job_name: podMonitor/values-of-monitors/m0/1
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [values-of-monitors]
        scheme: http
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
          regex: b
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: values-of-monitors/m0}
        - {target_label: endpoint, replacement: b}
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
        scrape_protocols: [OpenMetricsText0.0.1, OpenMetricsText1.0.0]
        metric_relabel_configs:
        - {target_label: a, action: replace}
        - {target_label: a, modulus: 2, action: hashmod}
        - {regex: a, action: labeldrop}
        - {regex: a, action: labelkeep}
        - {regex: a, action: labelkeep}
        - {target_label: a, action: lowercase}
        - {target_label: a, action: uppercase}
        - {target_label: a, action: uppercase}
        - {target_label: a, action: keepequal}
        - {target_label: a, action: dropequal}
        - {target_label: a, action: dropequal}
      storage:
        tsdb:
          retention: {time: 24h}
of discoveries:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: values-of-discoveries/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/values-of-discoveries/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        dns_sd_configs:
        - names: [a]
          type: AAAA
          port: 1
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/values-of-discoveries/m1
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        dockerswarm_sd_configs:
        - {host: 'http://a', role: services}
        - {host: 'http://a', role: nodes}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/values-of-discoveries/m2
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        hetzner_sd_configs:
        - {role: robot}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/values-of-discoveries/m3
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        openstack_sd_configs:
        - {role: instance, region: r, availability: admin}
        - {role: instance, region: r, availability: internal}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - job_name: scrapeConfig/values-of-discoveries/m4
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        scaleway_sd_configs:
        - {access_key: SCW00000000000000000, secret_key: 00000000-0000-0000-0000-000000000001, project_id: 00000000-0000-0000-0000-000000000000,
          role: instance}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
