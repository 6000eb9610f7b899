# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
limits without limits of their own:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-without-limits-of-their-own/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
      - job_name: podMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        - {target_label: job, replacement: enforced-limits-without-limits-of-their-own/m0}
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
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
      - job_name: probe/enforced-limits-without-limits-of-their-own/m0
        honor_timestamps: true
        metrics_path: /probe
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
        static_configs:
        - targets: [example.com]
          labels: {namespace: enforced-limits-without-limits-of-their-own}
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
      - job_name: scrapeConfig/enforced-limits-without-limits-of-their-own/m0
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v2-44-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-without-limits-of-their-own/v2-44-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-44-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-44-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-44-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
      - job_name: podMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        - {target_label: job, replacement: enforced-limits-without-limits-of-their-own/m0}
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
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
      - job_name: probe/enforced-limits-without-limits-of-their-own/m0
        honor_timestamps: true
        metrics_path: /probe
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
        static_configs:
        - targets: [example.com]
          labels: {namespace: enforced-limits-without-limits-of-their-own}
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
      - job_name: scrapeConfig/enforced-limits-without-limits-of-their-own/m0
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v2-45-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-without-limits-of-their-own/v2-45-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 70MB
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-45-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        body_size_limit: 70MB
      - job_name: podMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        - {target_label: job, replacement: enforced-limits-without-limits-of-their-own/m0}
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
        body_size_limit: 70MB
      - job_name: probe/enforced-limits-without-limits-of-their-own/m0
        honor_timestamps: true
        metrics_path: /probe
        body_size_limit: 70MB
        static_configs:
        - targets: [example.com]
          labels: {namespace: enforced-limits-without-limits-of-their-own}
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
      - job_name: scrapeConfig/enforced-limits-without-limits-of-their-own/m0
        body_size_limit: 70MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v2-47-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-without-limits-of-their-own/v2-47-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 70MB
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        keep_dropped_targets: 60
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-47-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-47-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-47-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        body_size_limit: 70MB
      - job_name: podMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        - {target_label: job, replacement: enforced-limits-without-limits-of-their-own/m0}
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
        body_size_limit: 70MB
      - job_name: probe/enforced-limits-without-limits-of-their-own/m0
        honor_timestamps: true
        metrics_path: /probe
        body_size_limit: 70MB
        static_configs:
        - targets: [example.com]
          labels: {namespace: enforced-limits-without-limits-of-their-own}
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
      - job_name: scrapeConfig/enforced-limits-without-limits-of-their-own/m0
        body_size_limit: 70MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-without-limits-of-their-own/v3-5-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 70MB
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        keep_dropped_targets: 60
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        body_size_limit: 70MB
      - job_name: podMonitor/enforced-limits-without-limits-of-their-own/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [enforced-limits-without-limits-of-their-own]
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
        - {target_label: job, replacement: enforced-limits-without-limits-of-their-own/m0}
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
        body_size_limit: 70MB
      - job_name: probe/enforced-limits-without-limits-of-their-own/m0
        honor_timestamps: true
        metrics_path: /probe
        body_size_limit: 70MB
        static_configs:
        - targets: [example.com]
          labels: {namespace: enforced-limits-without-limits-of-their-own}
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
      - job_name: scrapeConfig/enforced-limits-without-limits-of-their-own/m0
        body_size_limit: 70MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
limits above and below:
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-above-and-below/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-above-and-below/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-above-and-below]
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
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
      - job_name: serviceMonitor/enforced-limits-above-and-below/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-above-and-below]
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
        sample_limit: 9
        target_limit: 19
        label_limit: 29
        label_name_length_limit: 39
        label_value_length_limit: 49
        body_size_limit: 69MB
      - job_name: serviceMonitor/enforced-limits-above-and-below/m2/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-above-and-below]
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
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
      - job_name: podMonitor/enforced-limits-above-and-below/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [enforced-limits-above-and-below]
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
        - {target_label: job, replacement: enforced-limits-above-and-below/m0}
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
        sample_limit: 5
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
      - job_name: probe/enforced-limits-above-and-below/m0
        honor_timestamps: true
        metrics_path: /probe
        sample_limit: 5
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
        static_configs:
        - targets: [example.com]
          labels: {namespace: enforced-limits-above-and-below}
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
      - job_name: scrapeConfig/enforced-limits-above-and-below/m0
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        body_size_limit: 70MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-above-and-below/v3-5-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 70MB
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        keep_dropped_targets: 60
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-above-and-below/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-above-and-below]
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
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        keep_dropped_targets: 60
        body_size_limit: 70MB
      - job_name: serviceMonitor/enforced-limits-above-and-below/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-above-and-below]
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
        sample_limit: 9
        target_limit: 19
        label_limit: 29
        label_name_length_limit: 39
        label_value_length_limit: 49
        keep_dropped_targets: 59
        body_size_limit: 69MB
      - job_name: serviceMonitor/enforced-limits-above-and-below/m2/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-above-and-below]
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
        body_size_limit: 70MB
      - job_name: podMonitor/enforced-limits-above-and-below/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [enforced-limits-above-and-below]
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
        - {target_label: job, replacement: enforced-limits-above-and-below/m0}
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
        sample_limit: 5
        body_size_limit: 70MB
      - job_name: probe/enforced-limits-above-and-below/m0
        honor_timestamps: true
        metrics_path: /probe
        sample_limit: 5
        body_size_limit: 70MB
        static_configs:
        - targets: [example.com]
          labels: {namespace: enforced-limits-above-and-below}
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
      - job_name: scrapeConfig/enforced-limits-above-and-below/m0
        sample_limit: 10
        body_size_limit: 70MB
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
limits of the global section:
  v2-44-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-of-the-global-section/v2-44-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-44-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-44-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-44-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-of-the-global-section/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-of-the-global-section]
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
  v2-45-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-of-the-global-section/v2-45-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 7MB
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-45-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-of-the-global-section/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-of-the-global-section]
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
  v2-47-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-of-the-global-section/v2-47-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 7MB
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        keep_dropped_targets: 6
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-47-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-47-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-47-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-of-the-global-section/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-of-the-global-section]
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
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-of-the-global-section/v3-5-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 7MB
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        keep_dropped_targets: 6
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-of-the-global-section/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-of-the-global-section]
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
global limits below the enforced:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-global-limits-below-the-enforced/v3-16-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 7MB
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        keep_dropped_targets: 6
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-global-limits-below-the-enforced/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-global-limits-below-the-enforced]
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
        body_size_limit: 70MB
      storage:
        tsdb:
          retention: {time: 24h}
global limits above the enforced:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-global-limits-above-the-enforced/v3-16-0, prometheus_replica: $(POD_NAME)}
        body_size_limit: 700MB
        sample_limit: 10
        target_limit: 20
        label_limit: 30
        label_name_length_limit: 40
        label_value_length_limit: 50
        keep_dropped_targets: 60
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-global-limits-above-the-enforced/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-global-limits-above-the-enforced]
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
        body_size_limit: 70MB
      storage:
        tsdb:
          retention: {time: 24h}
limits of zero:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-limits-of-zero/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-limits-of-zero/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-limits-of-zero]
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
        sample_limit: 0
        target_limit: 5
      storage:
        tsdb:
          retention: {time: 24h}
namespace label:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-namespace-label/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-namespace-label/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-namespace-label]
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
        - source_labels: [a]
          target_label: tenant
          action: replace
        - {target_label: tenant, replacement: enforced-namespace-label}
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
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - {target_label: tenant, replacement: enforced-namespace-label}
      - job_name: serviceMonitor/enforced-namespace-label/m0/1
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-namespace-label]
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
        - {target_label: tenant, replacement: enforced-namespace-label}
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
        metric_relabel_configs:
        - {target_label: tenant, replacement: enforced-namespace-label}
      - job_name: podMonitor/enforced-namespace-label/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [enforced-namespace-label]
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
        - {target_label: job, replacement: enforced-namespace-label/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: tenant, replacement: enforced-namespace-label}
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
        metric_relabel_configs:
        - {target_label: tenant, replacement: enforced-namespace-label}
      - job_name: probe/enforced-namespace-label/m0
        honor_timestamps: true
        metrics_path: /probe
        static_configs:
        - targets: [example.com]
          labels: {namespace: enforced-namespace-label}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: tenant, replacement: enforced-namespace-label}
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
        metric_relabel_configs:
        - {target_label: tenant, replacement: enforced-namespace-label}
      - job_name: scrapeConfig/enforced-namespace-label/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [a]
          target_label: tenant
          action: replace
        - {target_label: tenant, replacement: enforced-namespace-label}
        metric_relabel_configs:
        - {target_label: tenant, replacement: enforced-namespace-label}
      storage:
        tsdb:
          retention: {time: 24h}
namespace label of a scrape config without relabelings:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-namespace-label-of-a-scrape-config-without-relabelings/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: scrapeConfig/enforced-namespace-label-of-a-scrape-config-without-relabelings/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        metric_relabel_configs:
        - {target_label: tenant, replacement: enforced-namespace-label-of-a-scrape-config-without-relabelings}
      storage:
        tsdb:
          retention: {time: 24h}
namespace label with exceptions:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: enforced-namespace-label-with-exceptions/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/enforced-namespace-label-with-exceptions/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-namespace-label-with-exceptions]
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
        - {target_label: tenant, replacement: enforced-namespace-label-with-exceptions}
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
        metric_relabel_configs:
        - {target_label: tenant, replacement: enforced-namespace-label-with-exceptions}
      - job_name: serviceMonitor/enforced-namespace-label-with-exceptions/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [enforced-namespace-label-with-exceptions]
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
      - job_name: podMonitor/enforced-namespace-label-with-exceptions/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [enforced-namespace-label-with-exceptions]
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
        - {target_label: job, replacement: enforced-namespace-label-with-exceptions/m0}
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
      - job_name: probe/enforced-namespace-label-with-exceptions/m0
        honor_timestamps: true
        metrics_path: /probe
        static_configs:
        - targets: [example.com]
          labels: {namespace: enforced-namespace-label-with-exceptions}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - {target_label: tenant, replacement: enforced-namespace-label-with-exceptions}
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
        metric_relabel_configs:
        - {target_label: tenant, replacement: enforced-namespace-label-with-exceptions}
      storage:
        tsdb:
          retention: {time: 24h}
    rules:
      enforced-namespace-label-with-exceptions-m0.yaml:
        groups:
        - name: a
          rules:
          - {expr: 'up{}', record: x}
      enforced-namespace-label-with-exceptions-m1.yaml:
        groups:
        - name: a
          rules:
          - expr: up{tenant="enforced-namespace-label-with-exceptions"}
            labels: {tenant: enforced-namespace-label-with-exceptions}
            record: x
