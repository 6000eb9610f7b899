# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
plain:
  v2-30-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-plain/v2-30-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-30-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-plain/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-plain]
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
        - {target_label: job, replacement: pod-monitor-plain/m0}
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
        external_labels: {prometheus: pod-monitor-plain/v2-45-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-45-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-plain/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-plain]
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
        - {target_label: job, replacement: pod-monitor-plain/m0}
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
        external_labels: {prometheus: pod-monitor-plain/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-plain/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-plain]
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
        - {target_label: job, replacement: pod-monitor-plain/m0}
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
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-plain/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-plain/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-plain]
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
        - {target_label: job, replacement: pod-monitor-plain/m0}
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
every simple field:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-every-simple-field/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-every-simple-field/m0/0
        honor_labels: true
        honor_timestamps: false
        track_timestamps_staleness: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-every-simple-field]
        scrape_interval: 20s
        scrape_timeout: 10s
        metrics_path: /m
        params:
          a: [x]
          b: ['1', '2']
        scheme: https
        follow_redirects: true
        enable_http2: true
        proxy_url: http://proxy:3128
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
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
        - {target_label: job, replacement: pod-monitor-every-simple-field/m0}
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
port by number:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-port-by-number/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-port-by-number/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-port-by-number]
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
          source_labels: [__meta_kubernetes_pod_container_port_number]
          regex: 8080
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: pod-monitor-port-by-number/m0}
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
target port by number:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-target-port-by-number/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-target-port-by-number/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-target-port-by-number]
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
          source_labels: [__meta_kubernetes_pod_container_port_number]
          regex: 8080
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: pod-monitor-target-port-by-number/m0}
        - {target_label: endpoint, replacement: '8080'}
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
target port by name:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-target-port-by-name/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-target-port-by-name/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-target-port-by-name]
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
          regex: metrics
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: pod-monitor-target-port-by-name/m0}
        - {target_label: endpoint, replacement: metrics}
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
no port:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-no-port/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-no-port/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-no-port]
        metrics_path: /m
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_app, __meta_kubernetes_pod_labelpresent_app]
          regex: (a);true
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: pod-monitor-no-port/m0}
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
labels:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-labels/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-labels/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-labels]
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
        - source_labels: [__meta_kubernetes_pod_label_a_b]
          target_label: a_b
          regex: (.+)
          replacement: ${1}
        - source_labels: [__meta_kubernetes_pod_label_team]
          target_label: team
          regex: (.+)
          replacement: ${1}
        - {target_label: job, replacement: pod-monitor-labels/m0}
        - source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name]
          target_label: job
          regex: (.+)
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
selector with expressions:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-selector-with-expressions/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-selector-with-expressions/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-selector-with-expressions]
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_a, __meta_kubernetes_pod_labelpresent_a]
          regex: ();true
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_b_c_d, __meta_kubernetes_pod_labelpresent_b_c_d]
          regex: (x);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_label_tier, __meta_kubernetes_pod_labelpresent_tier]
          regex: (front|back);true
        - action: drop
          source_labels: [__meta_kubernetes_pod_label_env, __meta_kubernetes_pod_labelpresent_env]
          regex: (test);true
        - action: keep
          source_labels: [__meta_kubernetes_pod_labelpresent_monitored]
          regex: 'true'
        - action: drop
          source_labels: [__meta_kubernetes_pod_labelpresent_secret]
          regex: 'true'
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: pod-monitor-selector-with-expressions/m0}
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
selection by role:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-selection-by-role/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-selection-by-role/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-selection-by-role]
          selectors:
          - {role: pod, label: app=a}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: drop
          source_labels: [__meta_kubernetes_pod_phase]
          regex: (Failed|Succeeded)
        - action: keep
          source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_namespace]
          target_label: namespace
        - source_labels: [__meta_kubernetes_pod_container_name]
          target_label: container
        - source_labels: [__meta_kubernetes_pod_name]
          target_label: pod
        - {target_label: job, replacement: pod-monitor-selection-by-role/m0}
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
nodes attached:
  v2-34-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-nodes-attached/v2-34-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-34-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-34-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-34-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-nodes-attached/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-nodes-attached]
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
        - {target_label: job, replacement: pod-monitor-nodes-attached/m0}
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
      - job_name: podMonitor/pod-monitor-nodes-attached/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-nodes-attached]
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
        - {target_label: job, replacement: pod-monitor-nodes-attached/m1}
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
      - job_name: podMonitor/pod-monitor-nodes-attached/m2/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-nodes-attached]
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
        - {target_label: job, replacement: pod-monitor-nodes-attached/m2}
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
  v2-35-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-nodes-attached/v2-35-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-35-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-35-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-35-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-nodes-attached/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-nodes-attached]
          attach_metadata: {node: true}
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
        - {target_label: job, replacement: pod-monitor-nodes-attached/m0}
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
      - job_name: podMonitor/pod-monitor-nodes-attached/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-nodes-attached]
          attach_metadata: {node: false}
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
        - {target_label: job, replacement: pod-monitor-nodes-attached/m1}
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
      - job_name: podMonitor/pod-monitor-nodes-attached/m2/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-nodes-attached]
          attach_metadata: {node: false}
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
        - {target_label: job, replacement: pod-monitor-nodes-attached/m2}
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
relabelings:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-relabelings/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-relabelings/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-relabelings]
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
        - {target_label: job, replacement: pod-monitor-relabelings/m0}
        - {target_label: endpoint, replacement: web}
        - source_labels: [a]
          target_label: b
          action: replace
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
          regex: go_.*
          action: drop
      storage:
        tsdb:
          retention: {time: 24h}
limits and histograms:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-limits-and-histograms/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-limits-and-histograms/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-limits-and-histograms]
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
        - {target_label: job, replacement: pod-monitor-limits-and-histograms/m0}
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
        sample_limit: 1
        target_limit: 2
        label_limit: 3
        label_name_length_limit: 4
        label_value_length_limit: 5
        keep_dropped_targets: 6
        native_histogram_bucket_limit: 100
        native_histogram_min_bucket_factor: 1.1
        always_scrape_classic_histograms: false
        convert_classic_histograms_to_nhcb: false
        fallback_scrape_protocol: PrometheusText1.0.0
        body_size_limit: 7MB
      storage:
        tsdb:
          retention: {time: 24h}
credentials:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: pod-monitor-credentials/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/pod-monitor-credentials/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-credentials]
        basic_auth: {username: admin, password: 'p"a: #ss'}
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
        - {target_label: job, replacement: pod-monitor-credentials/m0}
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
      - job_name: podMonitor/pod-monitor-credentials/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-credentials]
        bearer_token: t0ken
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
        - {target_label: job, replacement: pod-monitor-credentials/m1}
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
      - job_name: podMonitor/pod-monitor-credentials/m2/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-credentials]
        authorization: {type: Custom, credentials: t0ken}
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
        - {target_label: job, replacement: pod-monitor-credentials/m2}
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
      - job_name: podMonitor/pod-monitor-credentials/m3/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-credentials]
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
        - {target_label: job, replacement: pod-monitor-credentials/m3}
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
      - job_name: podMonitor/pod-monitor-credentials/m4/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [pod-monitor-credentials]
        tls_config: {ca_file: /etc/prometheus/certs/1_pod-monitor-credentials_settings_ca, server_name: x}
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
        - {target_label: job, replacement: pod-monitor-credentials/m4}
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
