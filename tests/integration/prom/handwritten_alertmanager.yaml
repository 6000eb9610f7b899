# Valid configurations that the tests mutate. A release uses those that its amtool accepts.
global:
  resolve_timeout: 5m
  smtp_smarthost: "mail.example.com:587"
  smtp_from: alerts@example.com
  smtp_require_tls: true
route:
  receiver: team
  group_by: [alertname, cluster]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 4h
  routes:
    - receiver: mail
      matchers: ['severity="critical"', 'team=~"db|search"']
      continue: true
      routes:
        - {receiver: team, match: {env: production}, match_re: {service: "etcd.*"}}
receivers:
  - name: team
    webhook_configs:
      - url: http://hooks.example.com/alerts
        send_resolved: true
        max_alerts: 10
        http_config:
          basic_auth: {username: triad, password: example}
          tls_config: {insecure_skip_verify: false, min_version: TLS12}
          follow_redirects: true
  - name: mail
    email_configs:
      - to: oncall@example.com
        headers: {Subject: "{{ .GroupLabels.alertname }}"}
inhibit_rules:
  - source_matchers: [severity = critical]
    target_matchers: ['{severity="warning", team!="web"}']
    equal: [alertname]
  - source_match: {severity: critical}
    target_match_re: {severity: "info|none"}
templates: ["/nonexistent/*.tmpl"]
---
route:
  receiver: chat
  routes:
    - {receiver: pager, mute_time_intervals: [night], group_by: ["..."]}
    - {receiver: chat, active_time_intervals: [office]}
time_intervals:
  - name: night
    time_intervals:
      - times: [{start_time: "00:00", end_time: "06:00"}]
        location: Europe/Berlin
  - name: office
    time_intervals:
      - weekdays: ["monday:friday"]
        days_of_month: ["1:-1", "15"]
        months: ["january:june", "12"]
        years: ["2026:2030"]
receivers:
  - name: chat
    slack_configs:
      - api_url: https://hooks.example.com/services/a
        channel: "#alerts"
        title: "{{ .CommonLabels.alertname }}"
        short_fields: false
        fields: [{title: Cluster, value: production, short: true}]
        actions: [{type: button, text: Runbook, url: "https://example.com/runbook"}]
    telegram_configs:
      - {bot_token: example, chat_id: 42, parse_mode: HTML}
    discord_configs:
      - {webhook_url: "https://chat.example.com/hook"}
  - name: pager
    pagerduty_configs:
      - routing_key: example
        severity: critical
        details: {firing: "{{ .Alerts.Firing | len }}"}
        links: [{href: "https://example.com", text: Dashboard}]
    opsgenie_configs:
      - api_key: example
        responders: [{name: database, type: team}]
---
global:
  opsgenie_api_key: example
  slack_api_url: https://hooks.example.com/services/b
  http_config: {proxy_url: "http://proxy.example.com:3128"}
route: {receiver: all}
receivers:
  - name: all
    slack_configs: [{channel: "#all"}]
    pushover_configs:
      - {user_key: example, token: example, retry: 1m, expire: 1h, html: true}
    victorops_configs:
      - {api_key: example, routing_key: database, custom_fields: {region: eu}}
    sns_configs:
      - topic_arn: "arn:aws:sns:eu-west-1:111122223333:alerts"
        sigv4: {region: eu-west-1, access_key: example, secret_key: example}
    wechat_configs:
      - {api_secret: example, corp_id: example, message_type: text}
    webex_configs:
      - room_id: example
        http_config:
          authorization: {type: Bearer, credentials: example}
    webhook_configs:
      - url: https://hooks.example.com/b
        http_config:
          oauth2: {client_id: triad, client_secret: example, token_url: "https://login.example.com/token", scopes: [a]}
---
route: {receiver: newer, matchers: [], routes: [{matchers: ['"service.name"="db"']}]}
receivers:
  - name: newer
    msteams_configs: [{webhook_url: "https://teams.example.com/a", title: Alert}]
    msteamsv2_configs: [{webhook_url: "https://teams.example.com/b"}]
    jira_configs:
      - {api_url: "https://jira.example.com/rest/api/2", project: OPS, issue_type: Bug, summary: Alert, labels: [a]}
    rocketchat_configs: [{token: example, token_id: example, channel: ops}]
    webhook_configs: [{url_file: /run/url, timeout: 10s}]
---
tracing: {endpoint: "collector:4317", client_type: grpc, sampling_fraction: 0.5}
route: {receiver: newest}
receivers:
  - name: newest
    mattermost_configs: [{webhook_url: "https://chat.example.com/hook", fields: [{title: a, value: b}]}]
    incidentio_configs: [{url: "https://incidents.example.com/a", alert_source_token: example}]
    email_configs:
      - {to: a@example.com, from: b@example.com, smarthost: "[::1]:25", threading: {enabled: true, thread_by_date: daily}}
