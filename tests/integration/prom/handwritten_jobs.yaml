# Valid entries that the tests mutate, by the field that refers to them. A release uses those that its promtool accepts.
additionalScrapeConfigs:
  - job_name: printers
    scrape_interval: 1m
    scrape_timeout: 20s
    metrics_path: /metrics
    scheme: https
    honor_labels: true
    params: {module: [printer]}
    sample_limit: 1000
    body_size_limit: 10MB
    basic_auth: {username: triad, password: example}
    tls_config: {ca_file: /etc/ca.crt, cert_file: /etc/tls.crt, key_file: /etc/tls.key, min_version: TLS12}
    static_configs:
      - targets: ["printer.example.com:9100", "[2001:db8::1]:9100"]
        labels: {floor: "2"}
    metric_relabel_configs:
      - {source_labels: [__name__], regex: "go_.*", action: drop}
      - {regex: "tmp_.*", action: labeldrop}
---
additionalScrapeConfigs:
  - job_name: pods
    authorization: {type: Bearer, credentials_file: /run/token}
    kubernetes_sd_configs:
      - role: endpoints
        namespaces: {names: [default]}
        selectors: [{role: pod, label: "app=web", field: "status.phase=Running"}]
        attach_metadata: {node: true}
    relabel_configs:
      - {source_labels: [__meta_kubernetes_pod_annotation_scrape], action: keep, regex: "true"}
      - source_labels: [__address__, __meta_kubernetes_pod_annotation_port]
        separator: ";"
        regex: "([^:]+)(?::\\d+)?;(\\d+)"
        replacement: "$1:$2"
        target_label: __address__
      - {action: labelmap, regex: "__meta_kubernetes_pod_label_(.+)"}
      - {action: hashmod, source_labels: [__address__], modulus: 4, target_label: __tmp_hash}
      - {action: keepequal, source_labels: [a], target_label: b}
---
additionalScrapeConfigs:
  - job_name: discovered
    proxy_url: http://proxy.example.com:3128
    oauth2: {client_id: triad, client_secret: example, token_url: "https://login.example.com/token"}
    file_sd_configs: [{files: [/etc/targets/*.json], refresh_interval: 5m}]
    dns_sd_configs: [{names: [db.example.com], type: A, port: 9100}]
    http_sd_configs: [{url: "http://inventory.example.com/targets"}]
    consul_sd_configs: [{server: "consul.example.com:8500", token: example, services: [db]}]
---
additionalScrapeConfigs:
  - job_name: clouds
    ec2_sd_configs: [{region: eu-west-1, port: 9100, filters: [{name: "tag:role", values: [db]}]}]
    azure_sd_configs: [{subscription_id: a, tenant_id: b, client_id: c, client_secret: d}]
    gce_sd_configs: [{project: a, zone: europe-west1-b}]
    hetzner_sd_configs: [{role: hcloud, bearer_token: example}]
    openstack_sd_configs: [{role: instance, region: a, availability: public}]
    digitalocean_sd_configs: [{port: 9100}]
---
additionalScrapeConfigs:
  - job_name: schedulers
    docker_sd_configs: [{host: "unix:///var/run/docker.sock"}]
    dockerswarm_sd_configs: [{host: "tcp://swarm.example.com:2375", role: tasks}]
    nomad_sd_configs: [{server: "http://nomad.example.com:4646"}]
    eureka_sd_configs: [{server: "http://eureka.example.com/eureka"}]
    marathon_sd_configs: [{servers: ["http://marathon.example.com"], auth_token: example}]
    puppetdb_sd_configs: [{url: "https://puppet.example.com", query: "resources {}"}]
    serverset_sd_configs: [{servers: ["zk.example.com:2181"], paths: [/db]}]
    kubernetes_sd_configs: [{role: node, api_server: "https://k8s.example.com", bearer_token: example}]
---
additionalScrapeConfigs:
  - job_name: newer
    scrape_protocols: [PrometheusProto, PrometheusText0.0.4]
    fallback_scrape_protocol: PrometheusText0.0.4
    metric_name_validation_scheme: legacy
    metric_name_escaping_scheme: underscores
    http_headers: {X-Team: {values: [db]}}
    static_configs: [{targets: ["a.example.com"]}]
    relabel_configs: [{target_label: team, replacement: db}]
---
additionalAlertManagerConfigs:
  - scheme: https
    path_prefix: /alertmanager
    timeout: 10s
    api_version: v2
    basic_auth: {username: triad, password_file: /run/password}
    static_configs: [{targets: ["alertmanager.example.com:9093"]}]
---
additionalAlertRelabelConfigs:
  - {source_labels: [severity], regex: debug, action: drop}
  - {source_labels: [team], target_label: owner, action: lowercase}
