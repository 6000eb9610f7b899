# Written by `make parity-record`: the output of prometheus-operator 0.95.2.
write in short:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-in-short/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - {url: 'http://remote/write'}
write with every field:
  v2-10-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v2-10-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-10-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-10-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-10-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, max_retries: 8,
          min_backoff: 6s, max_backoff: 7s}
  v2-15-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v2-15-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-15-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-15-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-15-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s}
  v2-26-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v2-26-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-26-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-26-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-26-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        follow_redirects: false
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s, retry_on_http_429: true}
        metadata_config: {send: false, send_interval: 1m}
  v2-35-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v2-35-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-35-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-35-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-35-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        send_exemplars: true
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        follow_redirects: false
        enable_http2: false
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s, retry_on_http_429: true}
        metadata_config: {send: false, send_interval: 1m, max_samples_per_send: 10}
  v2-40-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v2-40-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-40-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-40-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        send_exemplars: true
        send_native_histograms: true
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        follow_redirects: false
        enable_http2: false
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s, retry_on_http_429: true}
        metadata_config: {send: false, send_interval: 1m, max_samples_per_send: 10}
  v2-50-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v2-50-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-50-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-50-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-50-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        send_exemplars: true
        send_native_histograms: true
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        follow_redirects: false
        enable_http2: false
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s, retry_on_http_429: true, sample_age_limit: 9m}
        metadata_config: {send: false, send_interval: 1m, max_samples_per_send: 10}
  v2-54-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v2-54-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-54-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        protobuf_message: io.prometheus.write.v2.Request
        send_exemplars: true
        send_native_histograms: true
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        follow_redirects: false
        enable_http2: false
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s, retry_on_http_429: true, sample_age_limit: 9m}
        metadata_config: {send: false, send_interval: 1m, max_samples_per_send: 10}
  v3-0-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v3-0-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-0-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-0-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        protobuf_message: io.prometheus.write.v2.Request
        send_exemplars: true
        send_native_histograms: true
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        follow_redirects: false
        enable_http2: false
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s, retry_on_http_429: true, sample_age_limit: 9m}
        metadata_config: {send: false, send_interval: 1m, max_samples_per_send: 10}
  v3-1-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v3-1-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-1-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-1-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-1-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        protobuf_message: io.prometheus.write.v2.Request
        send_exemplars: true
        send_native_histograms: true
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        follow_redirects: false
        enable_http2: false
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s, retry_on_http_429: true, sample_age_limit: 9m}
        metadata_config: {send: false, send_interval: 1m, max_samples_per_send: 10}
        round_robin_dns: true
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        protobuf_message: io.prometheus.write.v2.Request
        send_exemplars: true
        send_native_histograms: true
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        follow_redirects: false
        enable_http2: false
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s, retry_on_http_429: true, sample_age_limit: 9m}
        metadata_config: {send: false, send_interval: 1m, max_samples_per_send: 10}
        round_robin_dns: true
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-every-field/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://remote/write
        remote_timeout: 10s
        headers: {X-A: 'yes', X-B: '1'}
        name: main
        protobuf_message: io.prometheus.write.v2.Request
        send_exemplars: true
        send_native_histograms: true
        write_relabel_configs:
        - source_labels: [__name__]
          regex: up
          action: keep
        - source_labels: [a]
          separator: ''
          target_label: b
          replacement: ''
          action: replace
        proxy_url: http://proxy:3128
        follow_redirects: false
        enable_http2: false
        queue_config: {capacity: 1, min_shards: 2, max_shards: 3, max_samples_per_send: 4, batch_send_deadline: 5s, min_backoff: 6s,
          max_backoff: 7s, retry_on_http_429: true, sample_age_limit: 9m}
        metadata_config: {send: false, send_interval: 1m, max_samples_per_send: 10}
        round_robin_dns: true
write with numbers of zero:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-numbers-of-zero/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://remote/write
        queue_config: {}
        metadata_config: {send: false}
write with an empty queue:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-an-empty-queue/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://remote/write
        queue_config: {}
        metadata_config: {send: false}
write with credentials:
  v2-27-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-credentials/v2-27-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-27-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-27-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-27-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        basic_auth: {username: admin, password: 'p"a: #ss'}
      - {url: 'http://b', bearer_token: abc}
      - {url: 'http://c', bearer_token_file: /token}
      - url: http://d
        authorization: {type: X, credentials: t0ken}
      - url: http://e
        authorization: {type: Bearer, credentials_file: /token}
      - url: http://f
        oauth2: {client_id: client, client_secret: s3cret, token_url: 'https://example.com'}
      - url: http://g
        tls_config: {cert_file: /etc/prometheus/certs/0_remote-write-with-credentials_credentials_cert, key_file: /etc/prometheus/certs/0_remote-write-with-credentials_credentials_key}
      - url: http://h
        sigv4: {region: eu, access_key: client, secret_key: s3cret}
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-credentials/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        basic_auth: {username: admin, password: 'p"a: #ss'}
      - {url: 'http://b', bearer_token: abc}
      - {url: 'http://c', bearer_token_file: /token}
      - url: http://d
        authorization: {type: X, credentials: t0ken}
      - url: http://e
        authorization: {type: Bearer, credentials_file: /token}
      - url: http://f
        oauth2: {client_id: client, client_secret: s3cret, token_url: 'https://example.com'}
      - url: http://g
        tls_config: {cert_file: /etc/prometheus/certs/0_remote-write-with-credentials_credentials_cert, key_file: /etc/prometheus/certs/0_remote-write-with-credentials_credentials_key}
      - url: http://h
        sigv4: {region: eu, access_key: client, secret_key: s3cret}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-credentials/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://a
        basic_auth: {username: admin, password: 'p"a: #ss'}
      - {url: 'http://b', bearer_token: abc}
      - {url: 'http://c', bearer_token_file: /token}
      - url: http://d
        authorization: {type: X, credentials: t0ken}
      - url: http://e
        authorization: {type: Bearer, credentials_file: /token}
      - url: http://f
        oauth2: {client_id: client, client_secret: s3cret, token_url: 'https://example.com'}
      - url: http://g
        tls_config: {cert_file: /etc/prometheus/certs/0_remote-write-with-credentials_credentials_cert, key_file: /etc/prometheus/certs/0_remote-write-with-credentials_credentials_key}
      - url: http://h
        sigv4: {region: eu, access_key: client, secret_key: s3cret}
write to azure:
  v2-44-0: {configuration: null}
  v2-45-0: {configuration: null}
  v2-48-0: {configuration: null}
  v2-52-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure/v2-52-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-52-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-52-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-52-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        azuread:
          managed_identity: {client_id: 00000000-0000-0000-0000-000000000000}
          cloud: AzurePublic
      - url: http://b
        azuread:
          oauth: {client_id: 00000000-0000-0000-0000-000000000000, client_secret: s3cret, tenant_id: t}
      - url: http://c
        azuread:
          sdk: {tenant_id: t}
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        azuread:
          managed_identity: {client_id: 00000000-0000-0000-0000-000000000000}
          cloud: AzurePublic
      - url: http://b
        azuread:
          oauth: {client_id: 00000000-0000-0000-0000-000000000000, client_secret: s3cret, tenant_id: t}
      - url: http://c
        azuread:
          sdk: {tenant_id: t}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://a
        azuread:
          managed_identity: {client_id: 00000000-0000-0000-0000-000000000000}
          cloud: AzurePublic
      - url: http://b
        azuread:
          oauth: {client_id: 00000000-0000-0000-0000-000000000000, client_secret: s3cret, tenant_id: t}
      - url: http://c
        azuread:
          sdk: {tenant_id: t}
write with two credentials:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-two-credentials/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://a
        bearer_token_file: /a
        sigv4: {region: eu}
write with a missing secret:
  v3-16-0: {configuration: null}
read in short:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-read-in-short/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_read:
      - {url: 'http://remote/read'}
read with every field:
  v2-14-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-read-with-every-field/v2-14-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-14-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-14-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-14-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_read:
      - url: http://remote/read
        remote_timeout: 10s
        required_matchers: {a: '2', b: '1'}
        read_recent: true
        proxy_url: http://proxy:3128
  v2-26-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-read-with-every-field/v2-26-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-26-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-26-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-26-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_read:
      - url: http://remote/read
        remote_timeout: 10s
        headers: {X-A: '2', X-B: '1'}
        name: main
        required_matchers: {a: '2', b: '1'}
        read_recent: true
        proxy_url: http://proxy:3128
        follow_redirects: true
  v2-34-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-read-with-every-field/v2-34-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-34-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-34-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-34-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_read:
      - url: http://remote/read
        remote_timeout: 10s
        headers: {X-A: '2', X-B: '1'}
        name: main
        required_matchers: {a: '2', b: '1'}
        read_recent: true
        oauth2: {client_id: client, client_secret: s3cret, token_url: 'https://example.com'}
        proxy_url: http://proxy:3128
        follow_redirects: true
        filter_external_labels: false
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-read-with-every-field/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_read:
      - url: http://remote/read
        remote_timeout: 10s
        headers: {X-A: '2', X-B: '1'}
        name: main
        required_matchers: {a: '2', b: '1'}
        read_recent: true
        oauth2: {client_id: client, client_secret: s3cret, token_url: 'https://example.com'}
        proxy_url: http://proxy:3128
        follow_redirects: true
        filter_external_labels: false
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-read-with-every-field/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_read:
      - url: http://remote/read
        remote_timeout: 10s
        headers: {X-A: '2', X-B: '1'}
        name: main
        required_matchers: {a: '2', b: '1'}
        read_recent: true
        oauth2: {client_id: client, client_secret: s3cret, token_url: 'https://example.com'}
        proxy_url: http://proxy:3128
        follow_redirects: true
        filter_external_labels: false
read with credentials:
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-read-with-credentials/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_read:
      - url: http://a
        basic_auth: {username: admin, password: 'p"a: #ss'}
      - {url: 'http://b', bearer_token: abc}
      - {url: 'http://c', bearer_token_file: /token}
      - url: http://d
        tls_config: {ca_file: /ca}
        authorization: {type: Bearer, credentials: t0ken}
write with an assumed role:
  v2-53-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-an-assumed-role/v2-53-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-53-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        sigv4: {region: eu, role_arn: r}
      - url: http://b
        sigv4: {region: eu}
  v2-54-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-an-assumed-role/v2-54-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-54-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        sigv4: {region: eu, role_arn: r, use_fips_sts_endpoint: true}
      - url: http://b
        sigv4: {region: eu, use_fips_sts_endpoint: false}
  v3-10-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-an-assumed-role/v3-10-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-10-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-10-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        sigv4: {region: eu, role_arn: r, use_fips_sts_endpoint: true}
      - url: http://b
        sigv4: {region: eu, use_fips_sts_endpoint: false}
  v3-11-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-an-assumed-role/v3-11-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-11-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://a
        sigv4: {region: eu, role_arn: r, external_id: x, use_fips_sts_endpoint: true}
      - url: http://b
        sigv4: {region: eu, use_fips_sts_endpoint: false}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-an-assumed-role/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://a
        sigv4: {region: eu, role_arn: r, external_id: x, use_fips_sts_endpoint: true}
      - url: http://b
        sigv4: {region: eu, use_fips_sts_endpoint: false}
write to azure with a managed identity:
  v2-44-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure-with-a-managed-identity/v2-44-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-44-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-44-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-44-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - {url: 'http://a'}
  v2-45-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure-with-a-managed-identity/v2-45-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-45-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-45-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        azuread:
          managed_identity: {client_id: 00000000-0000-0000-0000-000000000000}
          cloud: AzureChina
write to azure with the identity of the system:
  v3-4-0: {configuration: null}
  v3-5-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure-with-the-identity-of-the-system/v3-5-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-5-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-5-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        azuread:
          managed_identity: {}
          cloud: AzureGovernment
write to azure with a workload identity:
  v3-6-0: {configuration: null}
  v3-7-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure-with-a-workload-identity/v3-7-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-7-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-7-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-7-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        azuread:
          workload_identity: {client_id: 00000000-0000-0000-0000-000000000000, tenant_id: 00000000-0000-0000-0000-000000000001}
  v3-8-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure-with-a-workload-identity/v3-8-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-8-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-8-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-8-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        azuread:
          workload_identity: {client_id: 00000000-0000-0000-0000-000000000000, tenant_id: 00000000-0000-0000-0000-000000000001}
  v3-9-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure-with-a-workload-identity/v3-9-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-9-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-9-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-9-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - url: http://a
        azuread:
          workload_identity: {client_id: 00000000-0000-0000-0000-000000000000, tenant_id: 00000000-0000-0000-0000-000000000001}
          scope: https://monitor.example.com/.default
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-to-azure-with-a-workload-identity/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://a
        azuread:
          workload_identity: {client_id: 00000000-0000-0000-0000-000000000000, tenant_id: 00000000-0000-0000-0000-000000000001}
          scope: https://monitor.example.com/.default
write to azure with a tenant that cannot be:
  v3-16-0: {configuration: null}
write to azure with two identities:
  v3-16-0: {configuration: null}
write with the second protocol:
  v2-53-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-the-second-protocol/v2-53-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-53-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-53-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - {url: 'http://a'}
      - url: http://b
        metadata_config: {send: false, send_interval: 1m}
      - {url: 'http://c'}
  v2-54-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-the-second-protocol/v2-54-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v2-54-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v2-54-0-rulefiles-2/*.yaml]
      scrape_configs: []
      remote_write:
      - {url: 'http://a', protobuf_message: io.prometheus.write.v2.Request}
      - url: http://b
        protobuf_message: io.prometheus.write.v2.Request
        metadata_config: {send: false, send_interval: 1m}
      - {url: 'http://c', protobuf_message: prometheus.WriteRequest}
  v3-16-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-the-second-protocol/v3-16-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-16-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-16-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - {url: 'http://a', protobuf_message: io.prometheus.write.v2.Request}
      - url: http://b
        protobuf_message: io.prometheus.write.v2.Request
        metadata_config: {send: false, send_interval: 1m}
      - {url: 'http://c', protobuf_message: prometheus.WriteRequest}
write with backoffs in the wrong order:
  v3-11-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-backoffs-in-the-wrong-order/v3-11-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-11-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-11-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://a
        queue_config: {min_backoff: 1m}
  v3-12-0:
    configuration:
      global:
        scrape_interval: 30s
        external_labels: {prometheus: remote-write-with-backoffs-in-the-wrong-order/v3-12-0, prometheus_replica: $(POD_NAME)}
        evaluation_interval: 30s
      rule_files: [/etc/prometheus/rules/prometheus-v3-12-0-rulefiles-0/*.yaml, /etc/prometheus/rules/prometheus-v3-12-0-rulefiles-1/*.yaml,
        /etc/prometheus/rules/prometheus-v3-12-0-rulefiles-2/*.yaml]
      scrape_configs: []
      storage:
        tsdb:
          retention: {time: 24h}
      remote_write:
      - url: http://a
        queue_config: {min_backoff: 1m}
