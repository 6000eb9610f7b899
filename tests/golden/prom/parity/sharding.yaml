# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
by address:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-by-address/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/sharding-by-address/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [sharding-by-address]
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
by zone before node metadata:
  v2-34-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-by-zone-before-node-metadata/v2-34-0, prometheus_replica: $(POD_NAME), zone: $(TOPOLOGY_ZONE)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-34-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-34-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-34-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/sharding-by-zone-before-node-metadata/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [sharding-by-zone-before-node-metadata]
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
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/sharding-by-zone-before-node-metadata/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [sharding-by-zone-before-node-metadata]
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
        - {target_label: job, replacement: sharding-by-zone-before-node-metadata/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
  v2-35-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-by-zone-before-node-metadata/v2-35-0, prometheus_replica: $(POD_NAME), zone: $(TOPOLOGY_ZONE)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-35-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-35-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-35-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/sharding-by-zone-before-node-metadata/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [sharding-by-zone-before-node-metadata]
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
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/sharding-by-zone-before-node-metadata/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [sharding-by-zone-before-node-metadata]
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
        - {target_label: job, replacement: sharding-by-zone-before-node-metadata/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
  v2-37-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-by-zone-before-node-metadata/v2-37-0, prometheus_replica: $(POD_NAME), zone: $(TOPOLOGY_ZONE)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-37-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-37-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-37-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/sharding-by-zone-before-node-metadata/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [sharding-by-zone-before-node-metadata]
          attach_metadata: {node: true}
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
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/sharding-by-zone-before-node-metadata/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [sharding-by-zone-before-node-metadata]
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
        - {target_label: job, replacement: sharding-by-zone-before-node-metadata/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
by zone:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-by-zone/v3-16-0, prometheus_replica: $(POD_NAME), zone: $(TOPOLOGY_ZONE)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: serviceMonitor/sharding-by-zone/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpoints
          namespaces:
            names: [sharding-by-zone]
          attach_metadata: {node: true}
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
          regex: 0|1|2|3
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: serviceMonitor/sharding-by-zone/m1/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: endpointslice
          namespaces:
            names: [sharding-by-zone]
          attach_metadata: {node: true}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - action: keep
          source_labels: [__meta_kubernetes_service_label_app, __meta_kubernetes_service_labelpresent_app]
          regex: (a);true
        - action: keep
          source_labels: [__meta_kubernetes_endpointslice_port_name]
          regex: web
        - source_labels: [__meta_kubernetes_endpointslice_address_target_kind, __meta_kubernetes_endpointslice_address_target_name]
          separator: ;
          regex: Node;(.*)
          replacement: ${1}
          target_label: node
        - source_labels: [__meta_kubernetes_endpointslice_address_target_kind, __meta_kubernetes_endpointslice_address_target_name]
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
          regex: 0|1|2|3
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: podMonitor/sharding-by-zone/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [sharding-by-zone]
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
        - {target_label: job, replacement: sharding-by-zone/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: 0|1|2|3
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: probe/sharding-by-zone/m0
        honor_timestamps: true
        metrics_path: /probe
        static_configs:
        - targets: [example.com]
          labels: {namespace: sharding-by-zone}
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
          regex: 0|1|2|3
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 2
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: probe/sharding-by-zone/m1
        honor_timestamps: true
        metrics_path: /probe
        kubernetes_sd_configs:
        - role: ingress
          namespaces:
            names: [sharding-by-zone]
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
          regex: 0|1|2|3
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
          action: keep
        - source_labels: [__param_target, __tmp_hash]
          target_label: __tmp_hash
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__tmp_hash]
          target_label: __tmp_hash
          modulus: 2
          action: hashmod
        - source_labels: [__tmp_hash, __tmp_disable_sharding]
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/sharding-by-zone/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        kubernetes_sd_configs:
        - {role: pod}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: 0|1|2|3
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/sharding-by-zone/m1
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
      - job_name: one
        relabel_configs:
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: 0|1|2|3
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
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
              names: [sharding-by-zone]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
agents by zone:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-agents-by-zone/v3-16-0, prometheus_replica: $(POD_NAME), site: $(TOPOLOGY_ZONE)}
      scrape_configs:
      - job_name: podMonitor/sharding-agents-by-zone/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [sharding-agents-by-zone]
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
        - {target_label: job, replacement: sharding-agents-by-zone/m0}
        - {target_label: endpoint, replacement: web}
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
zones of unequal size:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-zones-of-unequal-size/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/sharding-zones-of-unequal-size/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [sharding-zones-of-unequal-size]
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
        - {target_label: job, replacement: sharding-zones-of-unequal-size/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: 0|1|2|3|4
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      storage:
        tsdb:
          retention: {time: 24h}
one shard in one zone:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-one-shard-in-one-zone/v3-16-0, prometheus_replica: $(POD_NAME), zone: $(TOPOLOGY_ZONE)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/sharding-one-shard-in-one-zone/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [sharding-one-shard-in-one-zone]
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
        - {target_label: job, replacement: sharding-one-shard-in-one-zone/m0}
        - {target_label: endpoint, replacement: web}
        - {target_label: __tmp_current_shard, replacement: $(SHARD), action: replace}
        - source_labels: [__tmp_current_shard]
          regex: '0'
          action: keep
        - source_labels: [__meta_kubernetes_endpointslice_endpoint_zone, __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);
          replacement: $1
          action: replace
        - source_labels: [__meta_kubernetes_node_label_topology_kubernetes_io_zone, __meta_kubernetes_node_labelpresent_topology_kubernetes_io_zone,
            __tmp_topology]
          target_label: __tmp_topology
          regex: (.+);true;
          replacement: $1
          action: replace
        - source_labels: [__tmp_topology, __tmp_disable_sharding]
          regex: $(TOPOLOGY_ZONE);|.+;.+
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
          regex: $(INZONE_SHARD);|.+;.+
          action: keep
      - job_name: scrapeConfig/sharding-one-shard-in-one-zone/m0
        static_configs:
        - targets: ['example.com:9100']
          labels: {}
        relabel_configs:
        - source_labels: [job]
          target_label: __tmp_prometheus_job_name
      - {job_name: one}
      storage:
        tsdb:
          retention: {time: 24h}
no zones:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-no-zones/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/sharding-no-zones/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [sharding-no-zones]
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
        - {target_label: job, replacement: sharding-no-zones/m0}
        - {target_label: endpoint, replacement: web}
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
empty list of zones:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: sharding-empty-list-of-zones/v3-16-0, prometheus_replica: $(POD_NAME), zone: $(TOPOLOGY_ZONE)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs:
      - job_name: podMonitor/sharding-empty-list-of-zones/m0/0
        honor_labels: false
        kubernetes_sd_configs:
        - role: pod
          namespaces:
            names: [sharding-empty-list-of-zones]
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
        - {target_label: job, replacement: sharding-empty-list-of-zones/m0}
        - {target_label: endpoint, replacement: web}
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
zone label that cannot be:
  v2-55-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {a.b: $(TOPOLOGY_ZONE), prometheus: sharding-zone-label-that-cannot-be/v2-55-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs: []
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {a.b: $(TOPOLOGY_ZONE), prometheus: sharding-zone-label-that-cannot-be/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
zone label with the name of another:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: $(TOPOLOGY_ZONE), prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
