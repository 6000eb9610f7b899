# Written by `python -m tests.parity.alertmanager`: the output of prometheus-operator.
pagerduty:
  v0-24-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        pagerduty_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          routing_key: t0ken
          url: https://pd.example.com/x
          client: c
          client_url: http://c
          description: d
          details: {a: b}
          images:
          - {src: 'http://s', alt: a, href: 'http://h'}
          links:
          - {href: 'http://h/{{ .Status }}', text: t}
          severity: s
          class: k
          component: co
          group: g
        - {send_resolved: false, service_key: t0ken}
    flags: &id009 {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.reconnect-timeout: 5m,
      web.config.file: /etc/alertmanager/web_config/web-config.yaml}
  v0-29-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        pagerduty_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          routing_key: t0ken
          url: https://pd.example.com/x
          client: c
          client_url: http://c
          description: d
          details: {a: b}
          images:
          - {src: 'http://s', alt: a, href: 'http://h'}
          links:
          - {href: 'http://h/{{ .Status }}', text: t}
          severity: s
          class: k
          component: co
          group: g
          source: so
        - {send_resolved: false, service_key: t0ken}
    flags: &id001 {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.label: default/v0-29-0,
      cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
  v0-30-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        pagerduty_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          routing_key: t0ken
          url: https://pd.example.com/x
          client: c
          client_url: http://c
          description: d
          details: {a: b}
          images:
          - {src: 'http://s', alt: a, href: 'http://h'}
          links:
          - {href: 'http://h/{{ .Status }}', text: t}
          severity: s
          class: k
          component: co
          group: g
          source: so
          timeout: 30s
        - {send_resolved: false, service_key: t0ken}
    flags: &id002 {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.peer-name: $(POD_NAME),
      cluster.label: default/v0-30-0, cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
slack:
  v0-29-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        slack_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          api_url: https://hooks.example.com/x
          channel: '#a'
          username: u
          color: c
          title: t
          title_link: http://t
          pretext: p
          text: '{{ x }}'
          fields:
          - {title: t, value: v, short: true}
          short_fields: true
          footer: f
          fallback: fb
          callback_id: cb
          icon_emoji: ':a:'
          icon_url: http://i
          image_url: http://m
          thumb_url: '{{ .ExternalURL }}'
          link_names: true
          mrkdwn_in: [text]
          actions:
          - {type: button, text: t, url: 'http://u', style: s}
          - type: button
            text: t
            name: go
            value: v
            confirm: {text: t, title: t, ok_text: o, dismiss_text: d}
    flags: *id001
  v0-30-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        slack_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          api_url: https://hooks.example.com/x
          channel: '#a'
          username: u
          color: c
          title: t
          title_link: http://t
          pretext: p
          text: '{{ x }}'
          fields:
          - {title: t, value: v, short: true}
          short_fields: true
          footer: f
          fallback: fb
          callback_id: cb
          icon_emoji: ':a:'
          icon_url: http://i
          image_url: http://m
          thumb_url: '{{ .ExternalURL }}'
          link_names: true
          mrkdwn_in: [text]
          actions:
          - {type: button, text: t, url: 'http://u', style: s}
          - type: button
            text: t
            name: go
            value: v
            confirm: {text: t, title: t, ok_text: o, dismiss_text: d}
          timeout: 10s
    flags: *id002
slack message text:
  v0-30-0:
    configuration: &id003
      route: {receiver: 'null'}
      receivers:
      - {name: 'null'}
    flags: *id002
  v0-31-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        slack_configs:
        - {api_url: 'https://hooks.example.com/x', message_text: m}
    flags: &id004 {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.peer-name: $(POD_NAME),
      cluster.label: default/v0-31-0, cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
slack updates:
  v0-31-0:
    configuration: *id003
    flags: *id004
  v0-32-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        slack_configs:
        - http_config:
            authorization: {type: Bearer, credentials: t0ken}
          api_url: https://slack.com/api/chat.postMessage
          update_message: true
    flags: &id006 {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.peer-name: $(POD_NAME),
      cluster.label: default/v0-32-0, cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
slack updates through a webhook:
  v0-35-0:
    configuration: *id003
    flags: &id005 {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.peer-name: $(POD_NAME),
      cluster.label: default/v0-35-0, cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
webhook:
  v0-27-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {send_resolved: false, url: 'http://hook.example.com/', max_alerts: 3}
        - {url: 'https://hooks.example.com/x'}
    flags: {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.label: default/v0-27-0,
      cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {send_resolved: false, url: 'http://hook.example.com/', max_alerts: 3, timeout: 30s}
        - {url: 'https://hooks.example.com/x'}
    flags: *id005
webhook URL with a newline:
  v0-35-0: {configuration: null, flags: null}
webhook timeout in days:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://h/', timeout: 1d}
    flags: *id005
webhook payload:
  v0-31-0:
    configuration: *id003
    flags: *id004
  v0-32-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
        - receiver: default/c1/us
          matchers: [namespace="default"]
          continue: true
        - receiver: default/c2/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://h/', payload: '{"text": "{{ .Status | toUpper }}", "count": 1, "list": [true]}'}
      - name: default/c1/us
        webhook_configs:
        - {url: 'http://h/', payload: 'text: ''{{ .Status }}'''}
      - name: default/c2/us
        webhook_configs:
        - {url: 'http://h/', payload: '{{ .CommonLabels | toJson }}'}
    flags: *id006
webhook payload that does not parse:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://h/', payload: '{"text": "{{ .Status"}'}
    flags: *id005
webhook URL template in the host:
  v0-30-0:
    configuration: &id007
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'https://{{ .CommonLabels.team }}.example.com/'}
    flags: *id002
  v0-31-0:
    configuration: *id007
    flags: *id004
webhook URL template in the path:
  v0-30-0:
    configuration: &id008
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'https://example.com/{{ .CommonLabels.team }}'}
    flags: *id002
  v0-31-0:
    configuration: *id008
    flags: *id004
webhook URL template in a Secret:
  v0-35-0:
    configuration: *id007
    flags: *id005
opsgenie:
  v0-23-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        opsgenie_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          api_key: t0ken
          api_url: https://og.example.com/
          message: m
          description: d
          source: s
          details: {a: b}
          responders:
          - {id: '1', type: team}
          - {username: u, type: user}
          - {name: s, type: schedule}
          tags: a,b
          note: n1
          priority: P1
    flags: *id009
  v0-24-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
        - receiver: default/c1/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        opsgenie_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          api_key: t0ken
          api_url: https://og.example.com/
          message: m
          description: d
          source: s
          details: {a: b}
          responders:
          - {id: '1', type: team}
          - {username: u, type: user}
          - {name: s, type: schedule}
          tags: a,b
          note: n1
          priority: P1
          update_alerts: true
          entity: e
          actions: a
      - name: default/c1/us
        opsgenie_configs:
        - api_key: t0ken
          responders:
          - {name: 'a,b', type: teams}
    flags: *id009
email:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        email_configs:
        - send_resolved: true
          to: a@b.c
          from: d@e.f
          hello: h
          smarthost: mail:25
          auth_username: u
          auth_password: t0ken
          auth_secret: t0ken
          auth_identity: i
          headers: {subject: s}
          html: ''
          text: t
          require_tls: false
          tls_config: {ca_file: /etc/alertmanager/certs/1_default_settings_ca, cert_file: /etc/alertmanager/certs/0_default_credentials_cert,
            key_file: /etc/alertmanager/certs/0_default_credentials_key, server_name: server, insecure_skip_verify: true,
            min_version: TLS12, max_version: TLS13}
    flags: *id005
email with implicit TLS:
  v0-30-0:
    configuration: *id003
    flags: *id002
  v0-31-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        email_configs:
        - {to: a@b.c, from: d@e.f, smarthost: '[::1]:465', force_implicit_tls: false}
    flags: *id004
email threading:
  v0-29-0:
    configuration: *id003
    flags: *id001
  v0-30-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        email_configs:
        - to: a@b.c
          from: d@e.f
          smarthost: mail:25
          threading: {enabled: true, thread_by_date: daily}
        - to: a@b.c
          from: d@e.f
          smarthost: mail:25
          threading: {enabled: true, thread_by_date: none}
    flags: *id002
wechat:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        wechat_configs:
        - send_resolved: true
          api_secret: t0ken
          api_url: https://w.example.com/
          corp_id: c
          agent_id: a
          to_user: u
          to_party: p
          to_tag: t
          message: m
          message_type: markdown
          http_config: {follow_redirects: false}
    flags: *id005
victorops:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        victorops_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          api_key: t0ken
          api_url: https://v.example.com/
          routing_key: r
          message_type: m
          state_message: s
          entity_display_name: e
          monitoring_tool: t
          custom_fields: {a: b}
    flags: *id005
pushover:
  v0-26-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        pushover_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          user_key: t0ken
          token: t0ken
          title: t
          message: m
          url: http://u
          url_title: ut
          device: d
          sound: s
          priority: '1'
          retry: 30s
          expire: 2h
          html: true
        - {user_key: t0ken, token: t0ken, monospace: false}
    flags: &id010 {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.label: default/v0-26-0,
      cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
  v0-29-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        pushover_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          user_key: t0ken
          token: t0ken
          title: t
          message: m
          url: http://u
          url_title: ut
          ttl: 1h
          device: d
          sound: s
          priority: '1'
          retry: 30s
          expire: 2h
          html: true
        - {user_key: t0ken, token: t0ken, monospace: true}
    flags: *id001
sns:
  v0-32-0:
    configuration: *id003
    flags: *id006
  v0-33-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        sns_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          api_url: https://sns.example.com/
          sigv4: {region: r, access_key: t0ken, secret_key: t0ken, profile: p, role_arn: a}
          topic_arn: t
          subject: s
          message: m
          attributes: {a: b}
          use_aws_http_client: true
        - sigv4: {region: r}
          phone_number: '+1'
        - {target_arn: t}
    flags: &id013 {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.peer-name: $(POD_NAME),
      cluster.label: default/v0-33-0, cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
  v0-34-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        sns_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          api_url: https://sns.example.com/
          sigv4: {region: r, access_key: t0ken, secret_key: t0ken, profile: p, role_arn: a, external_id: e}
          topic_arn: t
          subject: s
          message: m
          attributes: {a: b}
          use_aws_http_client: true
        - sigv4: {region: r}
          phone_number: '+1'
        - {target_arn: t}
    flags: &id014 {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.peer-name: $(POD_NAME),
      cluster.label: default/v0-34-0, cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
telegram:
  v0-23-0:
    configuration: *id003
    flags: *id009
  v0-26-0:
    configuration: &id011
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        telegram_configs:
        - send_resolved: true
          api_url: https://t.example.com
          bot_token: t0ken
          chat_id: -100
          message_thread_id: 2
          message: m
          disable_notifications: true
          parse_mode: HTML
          http_config: {follow_redirects: false}
    flags: *id010
  v0-35-0:
    configuration: *id011
    flags: *id005
discord and teams:
  v0-25-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        discord_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          webhook_url: https://hooks.example.com/x
          title: t
          message: m
    flags: *id009
  v0-26-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
        - receiver: default/c1/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        discord_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          webhook_url: https://hooks.example.com/x
          title: t
          message: m
      - name: default/c1/us
        msteams_configs:
        - send_resolved: true
          webhook_url: https://hooks.example.com/x
          title: t
          text: x
          http_config: {follow_redirects: false}
    flags: *id010
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
        - receiver: default/c1/us
          matchers: [namespace="default"]
          continue: true
        - receiver: default/c2/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        discord_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          webhook_url: https://hooks.example.com/x
          title: t
          message: m
          content: c
          username: u
          avatar_url: https://a
      - name: default/c1/us
        msteams_configs:
        - send_resolved: true
          webhook_url: https://hooks.example.com/x
          title: t
          summary: s
          text: x
          http_config: {follow_redirects: false}
      - name: default/c2/us
        msteamsv2_configs:
        - send_resolved: true
          webhook_url: https://hooks.example.com/x
          title: t
          text: x
          http_config: {follow_redirects: false}
    flags: *id005
webex:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webex_configs:
        - send_resolved: true
          http_config:
            authorization: {type: Bearer, credentials: t0ken}
          api_url: https://w
          message: m
          room_id: r
    flags: *id005
webex with a bearer token:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webex_configs:
        - http_config: {bearer_token: t0ken}
          room_id: r
    flags: *id005
rocketchat:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        rocketchat_configs:
        - send_resolved: true
          http_config: {follow_redirects: false}
          api_url: https://r
          token_id: t0ken
          token: t0ken
          channel: c
          color: c
          title: t
          title_link: https://l
          text: x
          fields:
          - {short: true, title: t, value: v}
          short_fields: true
          emoji: e
          icon_url: https://i
          image_url: https://m
          thumb_url: https://t
          link_names: true
          actions:
          - {text: t, url: 'https://u', is_webview: false, msg: m, msg_in_chat_window: false}
    flags: *id005
http client:
  v0-25-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - url: http://h/
          http_config:
            authorization: {type: Token, credentials: t0ken}
            tls_config: {ca_file: /etc/alertmanager/certs/1_default_settings_ca, cert_file: /etc/alertmanager/certs/0_default_credentials_cert,
              key_file: /etc/alertmanager/certs/0_default_credentials_key, server_name: server, insecure_skip_verify: true,
              min_version: TLS12, max_version: TLS13}
        - url: http://h/
          http_config:
            basic_auth: {username: t0ken, password: 'p"a: #ss'}
        - url: http://h/
          http_config: {bearer_token: t0ken, enable_http2: false, proxy_url: 'http://p:1'}
        - url: http://h/
          http_config: {proxy_url: 'http://p:1'}
        - url: http://h/
          http_config: {}
    flags: *id009
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - url: http://h/
          http_config:
            authorization: {type: Token, credentials: t0ken}
            tls_config: {ca_file: /etc/alertmanager/certs/1_default_settings_ca, cert_file: /etc/alertmanager/certs/0_default_credentials_cert,
              key_file: /etc/alertmanager/certs/0_default_credentials_key, server_name: server, insecure_skip_verify: true,
              min_version: TLS12, max_version: TLS13}
        - url: http://h/
          http_config:
            basic_auth: {username: t0ken, password: 'p"a: #ss'}
        - url: http://h/
          http_config: {bearer_token: t0ken, enable_http2: false, proxy_url: 'http://p:1'}
        - url: http://h/
          http_config:
            proxy_url: http://p:1
            no_proxy: h
            proxy_connect_header:
              a: [t0ken]
        - url: http://h/
          http_config: {proxy_from_environment: true}
    flags: *id005
oauth2:
  v0-25-0:
    configuration: &id012
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - url: http://h/
          http_config:
            oauth2:
              client_id: client
              client_secret: t0ken
              scopes: [a]
              token_url: https://t/
              endpoint_params: {a: b}
              proxy_url: http://p:1
              no_proxy: h
              proxy_connect_header:
                a: [t0ken]
        - url: http://h/
          http_config:
            oauth2: {client_id: t0ken, client_secret: t0ken, token_url: 'https://t/', proxy_from_environment: true}
    flags: *id009
  v0-35-0:
    configuration: *id012
    flags: *id005
invalid receivers:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://valid/'}
    flags: *id005
links with functions of Alertmanager:
  v0-35-0:
    configuration: *id003
    flags: *id005
routes:
  v0-23-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          group_by: [job, alertname]
          matchers: [a!="b\"\\\n", c=~"d.*", e="", namespace="default"]
          continue: true
          routes:
          - group_by: ['...']
            matchers: [a!~"x|y"]
            continue: true
            routes:
            - {receiver: default/c0/us}
          group_wait: 30s
          group_interval: 5m
          repeat_interval: 1d
          mute_time_intervals: [default/c0/night]
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
      mute_time_intervals:
      - name: default/c0/night
        time_intervals:
        - times:
          - {start_time: '00:00', end_time: '06:00'}
          weekdays: ['monday:friday', sunday]
          days_of_month: ['1:5', '-3:-1']
          months: ['1:3', '12']
          years: ['2026:2028']
    flags: *id009
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          group_by: [job, alertname]
          matchers: [a!="b\"\\\n", c=~"d.*", e="", namespace="default"]
          continue: true
          routes:
          - group_by: ['...']
            matchers: [a!~"x|y"]
            continue: true
            routes:
            - {receiver: default/c0/us}
          group_wait: 30s
          group_interval: 5m
          repeat_interval: 1d
          mute_time_intervals: [default/c0/night]
          active_time_intervals: [default/c0/night]
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
      mute_time_intervals:
      - name: default/c0/night
        time_intervals:
        - times:
          - {start_time: '00:00', end_time: '06:00'}
          weekdays: ['monday:friday', sunday]
          days_of_month: ['1:5', '-3:-1']
          months: ['1:3', '12']
          years: ['2026:2028']
    flags: *id005
route labels:
  v0-33-0:
    configuration: *id003
    flags: *id013
  v0-34-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
          routes:
          - labels: {tier: '1'}
          labels: {team: '{{ .GroupLabels.team }}'}
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
    flags: *id014
route label with a function of Alertmanager:
  v0-35-0:
    configuration: *id003
    flags: *id005
route label that does not parse:
  v0-35-0:
    configuration: *id003
    flags: *id005
child route with empty fields:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          group_by: [job]
          matchers: [namespace="default"]
          continue: true
          routes:
          - {}
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
    flags: *id005
child route with other capitals:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
          routes:
          - receiver: default/c0/us
            group_by: [a]
            matchers: [a!=""]
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
    flags: *id005
child route with an unknown field:
  v0-35-0:
    configuration: *id003
    flags: *id005
weekend:
  v0-34-2:
    configuration: *id003
    flags: {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.peer-name: $(POD_NAME),
      cluster.label: default/v0-34-2, cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
  v0-35-0:
    configuration: *id003
    flags: *id005
route with a namespace matcher:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="other", a="b", namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
    flags: *id005
UTF-8 label names:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          group_by: [k8s.pod]
          matchers: [k8s.pod="a", namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
    flags: *id005
invalid routes:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
    flags: *id005
inhibition:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
      inhibit_rules:
      - target_matchers: [severity=~"war.*", a="b", namespace="default"]
        source_matchers: [severity="critical", a=~"b.*", namespace="default"]
        equal: [alertname]
      - target_matchers: [namespace="default"]
        source_matchers: [namespace="default"]
        equal: [a]
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
    flags: *id005
no matcher strategy:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - {receiver: default-other/c0/us, continue: true}
        - {receiver: default/c0/us, continue: true}
        - {receiver: default/c1/us, continue: true}
        - {receiver: default/c2/us, continue: true}
        - {receiver: default/c3/us, continue: true}
        - {receiver: default/c4/us, continue: true}
      inhibit_rules:
      - target_matchers: [severity=~"war.*", a="b"]
        source_matchers: [severity="critical", a=~"b.*"]
        equal: [alertname]
      receivers:
      - {name: 'null'}
      - name: default-other/c0/us
        telegram_configs:
        - {bot_token_file: /etc/token, chat_id: 1}
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
      - name: default/c1/us
        telegram_configs:
        - {bot_token_file: /etc/token, chat_id: 1}
      - name: default/c2/us
        pushover_configs:
        - {user_key_file: /etc/key, token: t0ken}
      - name: default/c3/us
        pushover_configs:
        - {user_key: t0ken, token_file: /etc/token}
      - name: default/c4/us
        telegram_configs:
        - {bot_token: t0ken, chat_id: 1}
    flags: *id005
matcher strategy for other namespaces:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - {receiver: default/c0/us, continue: true}
      receivers:
      - {name: 'null'}
      - name: default/c0/us
        telegram_configs:
        - {bot_token_file: /etc/token, chat_id: 1}
    flags: *id005
files by default:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default/c3/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default/c3/us
        telegram_configs:
        - {bot_token: t0ken, chat_id: 1}
    flags: *id005
files allowed:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - receiver: default-other/c0/us
          matchers: [namespace="default-other"]
          continue: true
      receivers:
      - {name: 'null'}
      - name: default-other/c0/us
        telegram_configs:
        - {bot_token_file: /etc/token, chat_id: 1}
    flags: *id005
files denied:
  v0-35-0:
    configuration:
      route:
        receiver: 'null'
        routes:
        - {receiver: default/c3/us, continue: true}
      receivers:
      - {name: 'null'}
      - name: default/c3/us
        telegram_configs:
        - {bot_token: t0ken, chat_id: 1}
    flags: *id005
files in the base:
  v0-35-0:
    configuration:
      route:
        receiver: default/c0/us
        routes:
        - receiver: default/c3/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - name: default/c0/us
        telegram_configs:
        - {bot_token_file: /etc/token, chat_id: 1}
      - name: default/c3/us
        telegram_configs:
        - {bot_token: t0ken, chat_id: 1}
    flags: *id005
files denied in the base:
  v0-35-0: {configuration: null, flags: null}
own configuration:
  v0-35-0:
    configuration:
      global: {resolve_timeout: 5m, slack_api_url: 'https://slack.example.com/', telegram_bot_token: t}
      route:
        receiver: x
        routes:
        - receiver: default/c0/us
          matchers: [namespace="default"]
          continue: true
        - receiver: default/c1/us
          matchers: [namespace="default"]
          continue: true
        - receiver: x
          matchers: [a="b"]
      receivers:
      - name: x
        webhook_configs:
        - {url: 'http://h/'}
      - name: default/c0/us
        slack_configs:
        - {channel: c}
      - name: default/c1/us
        telegram_configs:
        - {chat_id: 1}
      templates: [/etc/alertmanager/config/*.tmpl]
    flags: *id005
global settings:
  v0-30-0: {configuration: null, flags: null}
  v0-31-0:
    configuration:
      global:
        resolve_timeout: 10m
        http_config:
          authorization: {type: Token, credentials: t0ken}
          tls_config: {server_name: s, insecure_skip_verify: false}
          follow_redirects: false
          enable_http2: false
          proxy_url: http://p:1
          no_proxy: h
          proxy_connect_header:
            a: [t0ken]
        smtp_from: a@b.c
        smtp_hello: h
        smtp_smarthost: mail:25
        smtp_auth_username: u
        smtp_auth_password: t0ken
        smtp_auth_secret: t0ken
        smtp_auth_identity: i
        smtp_require_tls: false
        smtp_tls_config: {server_name: s, insecure_skip_verify: false}
        smtp_force_implicit_tls: true
        slack_api_url: https://hooks.example.com/x
        pagerduty_url: https://pd.example.com/
        opsgenie_api_url: https://hooks.example.com/x
        opsgenie_api_key: t0ken
        wechat_api_url: https://c.example.com/
        wechat_api_secret: t0ken
        wechat_api_corp_id: c
        victorops_api_url: https://v.example.com/
        victorops_api_key: t0ken
        telegram_api_url: https://t.example.com/
        webex_api_url: https://w.example.com/
        jira_api_url: https://j.example.com/
        rocketchat_api_url: https://r.example.com/
        rocketchat_token: t0ken
        rocketchat_token_id: t0ken
      route:
        receiver: default/c0/us
        routes:
        - receiver: default/c1/us
          matchers: [namespace="default"]
          continue: true
      inhibit_rules:
      - target_matchers: [severity=~"war.*", a="b"]
        source_matchers: [severity="critical", a=~"b.*"]
        equal: [alertname]
      receivers:
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
      - name: default/c1/us
        opsgenie_configs:
        - {message: m}
        email_configs:
        - {to: a@b.c}
      templates: [/etc/alertmanager/templates/id, /etc/alertmanager/templates/token]
    flags: *id004
global Telegram token:
  v0-30-0: {configuration: null, flags: null}
  v0-31-0:
    configuration:
      global:
        http_config:
          basic_auth: {username: t0ken, password: t0ken}
          proxy_from_environment: true
        telegram_bot_token: t0ken
      route:
        receiver: default/c0/us
        routes:
        - receiver: default/c1/us
          matchers: [namespace="default"]
          continue: true
      receivers:
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
      - name: default/c1/us
        telegram_configs:
        - {chat_id: 1}
    flags: *id004
global Telegram token file:
  v0-35-0:
    configuration:
      global:
        http_config: {bearer_token: t0ken}
        telegram_bot_token_file: /etc/token
      route: {receiver: default/c0/us}
      receivers:
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
    flags: *id005
global Mattermost URL:
  v0-31-0: {configuration: null, flags: null}
  v0-32-0:
    configuration:
      global:
        http_config:
          oauth2: {client_id: t0ken, client_secret: t0ken, token_url: 'https://t/'}
        mattermost_webhook_url: https://hooks.example.com/x
      route: {receiver: default/c0/us}
      receivers:
      - name: default/c0/us
        webhook_configs:
        - {url: 'http://hook.example.com/'}
    flags: *id006
flags:
  v0-25-0:
    configuration: *id003
    flags: {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 48h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: '127.0.0.1:9093', web.external-url: 'https://alerts.example.com/am',
      web.route-prefix: /am, web.get-concurrency: '4', web.timeout: '30', log.level: debug, log.format: json, cluster.advertise-address: '127.0.0.1:9094',
      cluster.gossip-interval: 1s, cluster.pushpull-interval: 2m, cluster.peer-timeout: 20s, cluster.peer: 'alertmanager-v0-25-0-0.alertmanager-operated:9094
        alertmanager-v0-25-0-1.alertmanager-operated:9094 peer:9094', cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml,
      alerts.gc-interval: 1h}
  v0-29-0:
    configuration: *id003
    flags: {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 48h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: '127.0.0.1:9093', web.external-url: 'https://alerts.example.com/am',
      enable-feature: receiver-name-in-metrics, web.route-prefix: /am, web.get-concurrency: '4', web.timeout: '30', silences.max-silences: '5',
      silences.max-per-silence-bytes: '1024', log.level: debug, log.format: json, cluster.advertise-address: '127.0.0.1:9094',
      cluster.gossip-interval: 1s, cluster.pushpull-interval: 2m, cluster.peer-timeout: 20s, cluster.label: label, cluster.peer: 'alertmanager-v0-29-0-0.alertmanager-operated:9094
        alertmanager-v0-29-0-1.alertmanager-operated:9094 peer:9094', cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml,
      alerts.gc-interval: 1h}
  v0-35-0:
    configuration: *id003
    flags: {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 48h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: '127.0.0.1:9093', web.external-url: 'https://alerts.example.com/am',
      enable-feature: receiver-name-in-metrics, web.route-prefix: /am, web.get-concurrency: '4', web.timeout: '30', silences.max-silences: '5',
      silences.max-per-silence-bytes: '1024', dispatch.start-delay: 60s, log.level: debug, log.format: json, cluster.advertise-address: '127.0.0.1:9094',
      cluster.gossip-interval: 1s, cluster.pushpull-interval: 2m, cluster.peer-timeout: 20s, cluster.peer-name: $(POD_NAME).east,
      cluster.label: label, cluster.peer: 'alertmanager-v0-35-0-0.alertmanager-operated:9094 alertmanager-v0-35-0-1.alertmanager-operated:9094
        peer:9094', cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml, alerts.gc-interval: 1h}
flags that are zero:
  v0-35-0:
    configuration: *id003
    flags: {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      cluster.listen-address: '[$(POD_IP)]:9094', web.listen-address: ':9093', web.route-prefix: /, cluster.peer-name: $(POD_NAME),
      cluster.label: default/v0-35-0, cluster.peer: 'alertmanager-v0-35-0-0.alertmanager-operated:9094 alertmanager-v0-35-0-1.alertmanager-operated:9094',
      cluster.reconnect-timeout: 5m, web.config.file: /etc/alertmanager/web_config/web-config.yaml}
flags of a single replica:
  v0-35-0:
    configuration: *id003
    flags: {config.file: /etc/alertmanager/config_out/alertmanager.env.yaml, storage.path: /alertmanager, data.retention: 120h,
      web.listen-address: ':9093', web.route-prefix: /, web.config.file: /etc/alertmanager/web_config/web-config.yaml, dispatch.start-delay: 5s}
