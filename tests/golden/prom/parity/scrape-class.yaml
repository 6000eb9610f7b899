# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
default class:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-class-default-class/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/scrape-class-default-class/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-default-class]
          attach_metadata: {node: true}
        tls_config: {insecure_skip_verify: true, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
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
          target_label: from_class
          action: replace
        - source_labels: [c]
          target_label: own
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
        fallback_scrape_protocol: PrometheusText0.0.4
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
        - source_labels: [__name__]
          regex: own
          action: drop
      - job_name: serviceMonitor/scrape-class-default-class/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-default-class]
          attach_metadata: {node: false}
        tls_config: {insecure_skip_verify: true, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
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
          target_label: from_class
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
        fallback_scrape_protocol: PrometheusProto
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: podMonitor/scrape-class-default-class/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [scrape-class-default-class]
          attach_metadata: {node: true}
        tls_config: {insecure_skip_verify: true, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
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
        - {target_label: job, replacement: scrape-class-default-class/m0}
        - {target_label: endpoint, replacement: web}
        - source_labels: [a]
          target_label: from_class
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
        fallback_scrape_protocol: PrometheusText0.0.4
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: probe/scrape-class-default-class/m0
        honor_timestamps: true
        metrics_path: /probe
        fallback_scrape_protocol: PrometheusText0.0.4
        tls_config: {insecure_skip_verify: true, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
        static_configs:
        - targets: [example.com]
          labels: {namespace: scrape-class-default-class}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - source_labels: [a]
          target_label: from_class
          action: replace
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
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: scrapeConfig/scrape-class-default-class/m0
        fallback_scrape_protocol: PrometheusText0.0.4
        tls_config: {insecure_skip_verify: true, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [a]
          target_label: from_class
          action: replace
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      storage:
        tsdb:
          retention: {time: 24h}
named class:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-class-named-class/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/scrape-class-named-class/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-named-class]
        authorization: {type: Class}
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
        - source_labels: [b]
          target_label: other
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
      - job_name: serviceMonitor/scrape-class-named-class/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-named-class]
        tls_config: {ca_file: /etc/prometheus/certs/1_scrape-class-named-class_settings_ca, server_name: class}
        authorization: {type: Bearer, credentials_file: /class/token}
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
      - job_name: podMonitor/scrape-class-named-class/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [scrape-class-named-class]
        authorization: {type: Class}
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
        - {target_label: job, replacement: scrape-class-named-class/m0}
        - {target_label: endpoint, replacement: web}
        - source_labels: [b]
          target_label: other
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
      - job_name: podMonitor/scrape-class-named-class/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [scrape-class-named-class]
        tls_config: {ca_file: /etc/prometheus/certs/1_scrape-class-named-class_settings_ca, server_name: class}
        authorization: {type: Bearer, credentials_file: /class/token}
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
        - {target_label: job, replacement: scrape-class-named-class/m1}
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
      - job_name: probe/scrape-class-named-class/m0
        honor_timestamps: true
        metrics_path: /probe
        static_configs:
        - targets: [example.com]
          labels: {namespace: scrape-class-named-class}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - source_labels: [b]
          target_label: other
          action: replace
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
        authorization: {type: Class}
      - job_name: probe/scrape-class-named-class/m1
        honor_timestamps: true
        metrics_path: /probe
        tls_config: {ca_file: /etc/prometheus/certs/1_scrape-class-named-class_settings_ca, server_name: class}
        static_configs:
        - targets: [example.com]
          labels: {namespace: scrape-class-named-class}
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
        authorization: {type: Bearer, credentials_file: /class/token}
      - job_name: scrapeConfig/scrape-class-named-class/m0
        authorization: {type: Class}
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [b]
          target_label: other
          action: replace
      - job_name: scrapeConfig/scrape-class-named-class/m1
        authorization: {type: Bearer, credentials_file: /class/token}
        tls_config: {ca_file: /etc/prometheus/certs/1_scrape-class-named-class_settings_ca, server_name: class}
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      storage:
        tsdb:
          retention: {time: 24h}
class and own tls:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-class-class-and-own-tls/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/scrape-class-class-and-own-tls/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-class-and-own-tls]
          attach_metadata: {node: true}
        tls_config: {server_name: own, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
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
          target_label: from_class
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
        fallback_scrape_protocol: PrometheusText0.0.4
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: serviceMonitor/scrape-class-class-and-own-tls/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-class-and-own-tls]
          attach_metadata: {node: true}
        tls_config: {ca_file: /own/ca, cert_file: /class/cert, key_file: /class/key}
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
          target_label: from_class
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
        fallback_scrape_protocol: PrometheusText0.0.4
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: serviceMonitor/scrape-class-class-and-own-tls/m2/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-class-and-own-tls]
          attach_metadata: {node: true}
        tls_config: {ca_file: /etc/prometheus/certs/1_scrape-class-class-and-own-tls_settings_ca, cert_file: /class/cert,
          key_file: /class/key}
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
          target_label: from_class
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
        fallback_scrape_protocol: PrometheusText0.0.4
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: serviceMonitor/scrape-class-class-and-own-tls/m3/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-class-and-own-tls]
          attach_metadata: {node: true}
        tls_config: {ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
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
          target_label: from_class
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
        fallback_scrape_protocol: PrometheusText0.0.4
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: podMonitor/scrape-class-class-and-own-tls/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [scrape-class-class-and-own-tls]
          attach_metadata: {node: true}
        tls_config: {server_name: own, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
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
        - {target_label: job, replacement: scrape-class-class-and-own-tls/m0}
        - {target_label: endpoint, replacement: web}
        - source_labels: [a]
          target_label: from_class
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
        fallback_scrape_protocol: PrometheusText0.0.4
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: podMonitor/scrape-class-class-and-own-tls/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [scrape-class-class-and-own-tls]
          attach_metadata: {node: true}
        tls_config: {insecure_skip_verify: true, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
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
        - {target_label: job, replacement: scrape-class-class-and-own-tls/m1}
        - {target_label: endpoint, replacement: web}
        - source_labels: [a]
          target_label: from_class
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
        fallback_scrape_protocol: PrometheusText0.0.4
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: probe/scrape-class-class-and-own-tls/m0
        honor_timestamps: true
        metrics_path: /probe
        fallback_scrape_protocol: PrometheusText0.0.4
        tls_config: {server_name: own, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
        static_configs:
        - targets: [example.com]
          labels: {namespace: scrape-class-class-and-own-tls}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [__address__]
          target_label: __param_target
        - source_labels: [__param_target]
          target_label: instance
        - {target_label: __address__, replacement: 'prober:9115'}
        - source_labels: [a]
          target_label: from_class
          action: replace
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
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      - job_name: scrapeConfig/scrape-class-class-and-own-tls/m0
        fallback_scrape_protocol: PrometheusText0.0.4
        tls_config: {server_name: own, ca_file: /class/ca, cert_file: /class/cert, key_file: /class/key}
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - source_labels: [a]
          target_label: from_class
          action: replace
        metric_relabel_configs:
        - source_labels: [__name__]
          regex: class_.*
          action: drop
      storage:
        tsdb:
          retention: {time: 24h}
class and own authorization:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-class-class-and-own-authorization/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/scrape-class-class-and-own-authorization/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-class-and-own-authorization]
        authorization: {type: Bearer, credentials: s3cret}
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
        - source_labels: [b]
          target_label: other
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
      storage:
        tsdb:
          retention: {time: 24h}
class with relabelings of the enforced namespace:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-class-class-with-relabelings-of-the-enforced-namespace/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/scrape-class-class-with-relabelings-of-the-enforced-namespace/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [scrape-class-class-with-relabelings-of-the-enforced-namespace]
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
        - {target_label: tenant, replacement: class, action: replace}
        - {target_label: tenant, replacement: scrape-class-class-with-relabelings-of-the-enforced-namespace}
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
        - {target_label: tenant, replacement: scrape-class-class-with-relabelings-of-the-enforced-namespace}
      - job_name: scrapeConfig/scrape-class-class-with-relabelings-of-the-enforced-namespace/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: tenant, replacement: class, action: replace}
        - {target_label: x, replacement: y, action: replace}
        - {target_label: tenant, replacement: scrape-class-class-with-relabelings-of-the-enforced-namespace}
        metric_relabel_configs:
        - {target_label: tenant, replacement: scrape-class-class-with-relabelings-of-the-enforced-namespace}
      storage:
        tsdb:
          retention: {time: 24h}
two defaults:
  v3-16-0: {configuration: null}
secrets of a class for monitors elsewhere:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: scrape-class-secrets-of-a-class-for-monitors-elsewhere/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/class-elsewhere/a/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [class-elsewhere]
        tls_config: {ca_file: /etc/prometheus/certs/0_class-elsewhere_credentials_ca}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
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
