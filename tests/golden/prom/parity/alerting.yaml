# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
plain:
  v2-30-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-plain/v2-30-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-30-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-plain]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-plain/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-plain]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-plain/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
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
              names: [alerting-plain]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
port by number:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-port-by-number/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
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
              names: [monitoring]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_pod_container_port_number]
            regex: '9093'
endpoint slices:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-endpoint-slices/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpointslice
            namespaces:
              names: [alerting-endpoint-slices]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpointslice_port_name]
            regex: web
every field:
  v2-30-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-every-field/v2-30-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-30-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - scheme: https
          path_prefix: /am
          timeout: 5s
          tls_config: {insecure_skip_verify: true, ca_file: /ca}
          proxy_url: http://proxy:3128
          kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [monitoring]
          api_version: v2
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
          - source_labels: [a]
            target_label: b
            action: replace
  v2-34-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-every-field/v2-34-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-34-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-34-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-34-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - scheme: https
          path_prefix: /am
          timeout: 5s
          tls_config: {insecure_skip_verify: true, ca_file: /ca}
          proxy_url: http://proxy:3128
          kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [monitoring]
          api_version: v2
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
          - source_labels: [a]
            target_label: b
            action: replace
  v2-50-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-every-field/v2-50-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-50-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-50-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-50-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - scheme: https
          path_prefix: /am
          timeout: 5s
          enable_http2: false
          tls_config: {insecure_skip_verify: true, ca_file: /ca}
          proxy_url: http://proxy:3128
          kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [monitoring]
          api_version: v2
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
          - source_labels: [a]
            target_label: b
            action: replace
  v2-51-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-every-field/v2-51-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-51-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-51-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-51-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - scheme: https
          path_prefix: /am
          timeout: 5s
          enable_http2: false
          tls_config: {insecure_skip_verify: true, ca_file: /ca}
          proxy_url: http://proxy:3128
          kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [monitoring]
          api_version: v2
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
          - source_labels: [a]
            target_label: b
            action: replace
          alert_relabel_configs:
          - source_labels: [c]
            target_label: d
            action: replace
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-every-field/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - scheme: https
          path_prefix: /am
          timeout: 5s
          enable_http2: false
          tls_config: {insecure_skip_verify: true, ca_file: /ca}
          proxy_url: http://proxy:3128
          kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [monitoring]
          api_version: v2
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
          - source_labels: [a]
            target_label: b
            action: replace
          alert_relabel_configs:
          - source_labels: [c]
            target_label: d
            action: replace
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-every-field/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - scheme: https
          path_prefix: /am
          timeout: 5s
          enable_http2: false
          tls_config: {insecure_skip_verify: true, ca_file: /ca}
          proxy_url: http://proxy:3128
          kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [monitoring]
          api_version: v2
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
          - source_labels: [a]
            target_label: b
            action: replace
          alert_relabel_configs:
          - source_labels: [c]
            target_label: d
            action: replace
api version 1:
  v2-55-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-api-version-1/v2-55-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-55-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-55-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-api-version-1]
          api_version: v1
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-api-version-1/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-api-version-1]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-api-version-1/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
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
              names: [alerting-api-version-1]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
credentials:
  v2-30-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-credentials/v2-30-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-30-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-30-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          basic_auth: {username: admin, password: 'p"a: #ss'}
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
              names: [alerting-credentials]
          bearer_token_file: /token
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: b
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          authorization: {type: Bearer, credentials: t0ken}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: c
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: d
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: e
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v2-47-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-credentials/v2-47-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-47-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-47-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-47-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          basic_auth: {username: admin, password: 'p"a: #ss'}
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
              names: [alerting-credentials]
          bearer_token_file: /token
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: b
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          authorization: {type: Bearer, credentials: t0ken}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: c
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: d
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: e
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v2-48-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-credentials/v2-48-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-48-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-48-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-48-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          basic_auth: {username: admin, password: 'p"a: #ss'}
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
              names: [alerting-credentials]
          bearer_token_file: /token
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: b
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          authorization: {type: Bearer, credentials: t0ken}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: c
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          sigv4: {region: eu, access_key: client, secret_key: s3cret, profile: p, role_arn: r}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: d
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          sigv4: {}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: e
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-credentials/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          basic_auth: {username: admin, password: 'p"a: #ss'}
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
              names: [alerting-credentials]
          bearer_token_file: /token
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: b
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          authorization: {type: Bearer, credentials: t0ken}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: c
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          sigv4: {region: eu, access_key: client, secret_key: s3cret, profile: p, role_arn: r}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: d
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          sigv4: {}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: e
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-credentials/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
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
              names: [alerting-credentials]
          basic_auth: {username: admin, password: 'p"a: #ss'}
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
              names: [alerting-credentials]
          bearer_token_file: /token
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: b
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          authorization: {type: Bearer, credentials: t0ken}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: c
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          sigv4: {region: eu, access_key: client, secret_key: s3cret, profile: p, role_arn: r}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: d
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-credentials]
          sigv4: {}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: e
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
two credentials:
  v3-16-0: {configuration: null}
no alertmanagers:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-no-alertmanagers/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers: []
api server elsewhere:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-api-server-elsewhere/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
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
              names: [alerting-api-server-elsewhere]
            api_server: https://api:6443
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: main
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
scheme in upper case:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-scheme-in-upper-case/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - scheme: https
          kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-scheme-in-upper-case]
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: a
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
assumed role:
  v2-53-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-assumed-role/v2-53-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-53-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-assumed-role]
          sigv4: {region: eu, role_arn: r}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: a
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v2-54-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-assumed-role/v2-54-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-54-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-assumed-role]
          sigv4: {region: eu, role_arn: r, use_fips_sts_endpoint: true}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: a
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v3-10-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-assumed-role/v3-10-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-10-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-2/*.yaml]
      scrape_configs: []
      alerting:
        alert_relabel_configs:
        - {action: labeldrop, regex: prometheus_replica}
        alertmanagers:
        - kubernetes_sd_configs:
          - role: endpoints
            namespaces:
              names: [alerting-assumed-role]
          sigv4: {region: eu, role_arn: r, use_fips_sts_endpoint: true}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: a
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
  v3-11-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: alerting-assumed-role/v3-11-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-11-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-2/*.yaml]
      scrape_configs: []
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
              names: [alerting-assumed-role]
          sigv4: {region: eu, role_arn: r, external_id: x, use_fips_sts_endpoint: true}
          relabel_configs:
          - action: keep
            source_labels: [__meta_kubernetes_service_name]
            regex: a
          - action: keep
            source_labels: [__meta_kubernetes_endpoint_port_name]
            regex: web
