# Cases for the integrations of a receiver. cases.py describes the format.
.anchors:
  - &token {name: credentials, key: token}
  - &url {name: urls, key: plain}
  - &omitted we omit and report a field that the version lacks, where prometheus-operator skips the resource
  - &breaks Alertmanager rejects the file of prometheus-operator
  - &pairs [{key: a, value: b}]
  - &http {followRedirects: false}
  - &tls
    ca: {configMap: {name: settings, key: ca}}
    cert: {secret: {name: credentials, key: cert}}
    keySecret: {name: credentials, key: key}
    serverName: server
    insecureSkipVerify: true
    minVersion: TLS12
    maxVersion: TLS13

pagerduty:
  versions: [v0.24.0, v0.29.0, v0.30.0]
  receivers:
    - pagerdutyConfigs:
        - {sendResolved: true, routingKey: *token, url: "https://pd.example.com/x", client: c, clientURL: "http://c",
           description: d, severity: s, class: k, group: g, component: co, details: *pairs, source: so, timeout: 30s,
           pagerDutyImageConfigs: [{src: "http://s", href: "http://h", alt: a}], httpConfig: *http,
           pagerDutyLinkConfigs: [{href: "http://h/{{ .Status }}", alt: t}]}
        - {serviceKey: *token, sendResolved: false}
slack:
  versions: [v0.29.0, v0.30.0]
  receivers:
    - slackConfigs:
        - {apiURL: {name: urls, key: padded}, channel: "#a", username: u, color: c, title: t, titleLink: "http://t",
           pretext: p, text: "{{ x }}", fields: [{title: t, value: v, short: true}], shortFields: true, footer: f,
           fallback: fb, callbackId: cb, iconEmoji: ":a:", iconURL: "http://i", imageURL: "http://m", linkNames: true,
           thumbURL: "{{ .ExternalURL }}", mrkdwnIn: [text], sendResolved: true, timeout: 10s,
           httpConfig: *http, actions: [{type: button, text: t, url: "http://u", style: s},
             {type: button, text: t, name: go, value: v, confirm: {text: t, title: t, okText: o, dismissText: d}}]}
slack message text:
  versions: [v0.30.0, v0.31.0]
  receivers: [{slackConfigs: [{apiURL: *url, messageText: m}]}]
  explained: {"v0-30-0.configuration.(route.routes|receivers):": *omitted}
slack updates:
  versions: [v0.31.0, v0.32.0]
  explained: {"v0-31-0.configuration.(route.routes|receivers):": *omitted}
  receivers:
    - slackConfigs:
        - {apiURL: {name: urls, key: slack}, updateMessage: true, httpConfig: {authorization: {credentials: *token}}}
slack updates through a webhook:
  receivers: [{slackConfigs: [{apiURL: *url, updateMessage: true}]}]
webhook:
  versions: [v0.27.0, v0.35.0]
  receivers:
    - webhookConfigs:
        - {url: "http://hook.example.com/", maxAlerts: 3, timeout: 30s, sendResolved: false}
        - {url: "http://ignored/", urlSecret: *url}
webhook URL with a newline:
  receivers: [{webhookConfigs: [{urlSecret: {name: urls, key: padded}}]}]
  explained: {theirs None: prometheus-operator stops updating the Alertmanager}
webhook timeout in days:
  receivers: [{webhookConfigs: [{url: "http://h/", timeout: 1d}]}]
  explained: {"timeout: theirs '1d', ours '86400s'": *breaks}
webhook payload:
  versions: [v0.31.0, v0.32.0]
  explained: {"v0-31-0.configuration.(route.routes|receivers):": *omitted}
  receivers:
    - webhookConfigs: [{url: "http://h/", payload: '{"text": "{{ .Status | toUpper }}", "count": 1, "list": [true]}'}]
    - webhookConfigs: [{url: "http://h/", payload: "text: '{{ .Status }}'"}]
    - webhookConfigs: [{url: "http://h/", payload: "{{ .CommonLabels | toJson }}"}]
webhook payload that does not parse:
  receivers: [{webhookConfigs: [{url: "http://h/", payload: '{"text": "{{ .Status"}'}]}]
webhook URL template in the host:
  explained: {"v0-30-0.configuration.(route.routes|receivers):": *breaks}
  versions: [v0.30.0, v0.31.0]
  receivers: [{webhookConfigs: [{url: "https://{{ .CommonLabels.team }}.example.com/"}]}]
webhook URL template in the path:
  versions: [v0.30.0, v0.31.0]
  receivers: [{webhookConfigs: [{url: "https://example.com/{{ .CommonLabels.team }}"}]}]
webhook URL template in a Secret:
  receivers: [{webhookConfigs: [{urlSecret: {name: urls, key: template}}]}]
opsgenie:
  versions: [v0.23.0, v0.24.0]
  receivers:
    - opsgenieConfigs:
        - {apiKey: *token, apiURL: "https://og.example.com/", message: m, description: d, source: s, tags: "a,b",
           note: n1, priority: P1, updateAlerts: true, details: *pairs, entity: e, actions: a, sendResolved: true,
           responders: [{type: team, id: "1"}, {type: user, username: u}, {type: schedule, name: s}], httpConfig: *http}
    - opsgenieConfigs: [{apiKey: *token, responders: [{type: teams, name: "a,b"}]}]
email:
  receivers:
    - emailConfigs:
        - {to: a@b.c, from: d@e.f, hello: h, smarthost: "mail:25", authUsername: u, authPassword: *token, html: "",
           authSecret: *token, authIdentity: i, headers: [{key: subject, value: s}], text: t, requireTLS: false,
           tlsConfig: *tls, sendResolved: true}
email with implicit TLS:
  explained: {"v0-30-0.configuration.(route.routes|receivers):": *omitted}
  versions: [v0.30.0, v0.31.0]
  receivers: [{emailConfigs: [{to: a@b.c, from: d@e.f, smarthost: "[::1]:465", forceImplicitTLS: false}]}]
email threading:
  explained: {"v0-29-0.configuration.(route.routes|receivers):": *omitted}
  versions: [v0.29.0, v0.30.0]
  receivers:
    - emailConfigs:
        - {to: a@b.c, from: d@e.f, smarthost: "mail:25", threading: {threadByDate: Daily}}
        - {to: a@b.c, from: d@e.f, smarthost: "mail:25", threading: {threadByDate: None}}
wechat:
  receivers:
    - wechatConfigs:
        - {apiSecret: *token, apiURL: "https://w.example.com/", corpID: c, agentID: a, toUser: u, toParty: p, toTag: t,
           message: m, messageType: markdown, sendResolved: true, httpConfig: *http}
victorops:
  receivers:
    - victoropsConfigs:
        - {apiKey: *token, apiUrl: "https://v.example.com/", routingKey: r, messageType: m, entityDisplayName: e,
           stateMessage: s, monitoringTool: t, customFields: *pairs, sendResolved: true, httpConfig: *http}
pushover:
  versions: [v0.26.0, v0.29.0]
  explained: {"v0-26-0.*monospace: theirs alone: False": *breaks}
  receivers:
    - pushoverConfigs:
        - {userKey: *token, token: *token, title: t, message: m, url: "http://u", urlTitle: ut, ttl: 1h, device: d,
           sound: s, priority: "1", retry: 30s, expire: 2h, html: true, sendResolved: true, httpConfig: *http}
        - {userKey: *token, token: *token, monospace: true}
sns:
  explained: {"v0-32-0.configuration.(route.routes|receivers):": *omitted}
  versions: [v0.32.0, v0.33.0, v0.34.0]
  receivers:
    - snsConfigs:
        - {apiURL: "https://sns.example.com/", topicARN: t, subject: s, message: m, attributes: {a: b},
           sigv4: {region: r, accessKey: *token, secretKey: *token, profile: p, roleArn: a, externalId: e},
           useAWSHTTPClient: true, sendResolved: true, httpConfig: *http}
        - {phoneNumber: "+1", sigv4: {region: r, useFIPSSTSEndpoint: true}}
        - {targetARN: t}
telegram:
  explained: {"v0-26-0.*message_thread_id: theirs alone": *breaks}
  versions: [v0.23.0, v0.26.0, v0.35.0]
  receivers:
    - telegramConfigs:
        - {apiURL: "https://t.example.com", botToken: *token, chatID: -100, messageThreadID: 2, message: m,
           disableNotifications: true, parseMode: HTML, sendResolved: true, httpConfig: *http}
discord and teams:
  versions: [v0.25.0, v0.26.0, v0.35.0]
  receivers:
    - discordConfigs:
        - {apiURL: *url, title: t, message: m, content: c, username: u, avatarURL: "https://a", sendResolved: true,
           httpConfig: *http}
    - msteamsConfigs: [{webhookUrl: *url, title: t, summary: s, text: x, sendResolved: true, httpConfig: *http}]
    - msteamsv2Configs: [{webhookURL: *url, title: t, text: x, sendResolved: true, httpConfig: *http}]
webex:
  receivers:
    - webexConfigs:
        - {roomID: r, apiURL: "https://w", message: m, sendResolved: true, httpConfig: {authorization: {credentials: *token}}}
webex with a bearer token:
  receivers: [{webexConfigs: [{roomID: r, httpConfig: {bearerTokenSecret: *token}}]}]
rocketchat:
  explained: {"(is_webview|msg_in_chat_window): theirs alone": *breaks}
  receivers:
    - rocketchatConfigs:
        - {apiURL: "https://r", channel: c, token: *token, tokenID: *token, color: c, emoji: e, iconURL: "https://i",
           text: x, title: t, titleLink: "https://l", fields: [{title: t, value: v, short: true}], shortFields: true,
           imageURL: "https://m", thumbURL: "https://t", linkNames: true, sendResolved: true, httpConfig: *http,
           actions: [{text: t, url: "https://u", msg: m}]}
http client:
  versions: [v0.25.0, v0.35.0]
  receivers:
    - webhookConfigs:
        - {url: "http://h/", httpConfig: {authorization: {type: Token, credentials: *token}, tlsConfig: *tls}}
        - {url: "http://h/", httpConfig: {basicAuth: {username: *token, password: {name: credentials, key: password}}}}
        - {url: "http://h/", httpConfig: {bearerTokenSecret: *token, proxyURL: "http://p:1", enableHttp2: false}}
        - {url: "http://h/", httpConfig: {proxyUrl: "http://p:1", noProxy: h, proxyConnectHeader: {a: [*token]}}}
        - {url: "http://h/", httpConfig: {proxyFromEnvironment: true}}
oauth2:
  explained:
    "v0-25-0.*oauth2.(no_proxy|proxy_connect_header|proxy_from_environment): theirs alone": *breaks
    "oauth2.tls_config: ours alone": prometheus-operator ignores the field
  versions: [v0.25.0, v0.35.0]
  receivers:
    - webhookConfigs:
        - url: http://h/
          httpConfig:
            oauth2: {clientId: {configMap: {name: settings, key: id}}, clientSecret: *token, tokenUrl: "https://t/",
                     scopes: [a], endpointParams: {a: b}, tlsConfig: *tls, proxyUrl: "http://p:1", noProxy: h,
                     proxyConnectHeader: {a: [*token]}}
        - url: http://h/
          httpConfig:
            oauth2: {clientId: {secret: *token}, clientSecret: *token, tokenUrl: "https://t/", proxyFromEnvironment: true}
invalid receivers:
  receivers:
    - webhookConfigs: [{url: "http://valid/"}]
    - webhookConfigs: [{url: hook}]
    - webhookConfigs: [{url: "http://h/{{ .Status"}]
    - webhookConfigs: [{url: "http://h/{{ .Status | toUpper }}"}]
    - webhookConfigs: [{urlSecret: {name: gone, key: url}}]
    - pagerdutyConfigs: [{client: c}]
    - pushoverConfigs: [{userKey: *token, token: *token, html: true, monospace: true}]
    - snsConfigs: [{topicARN: t, phoneNumber: "1"}]
    - emailConfigs: [{to: a@b.c, from: d@e.f, smarthost: mail}]
    - victoropsConfigs: [{apiKey: *token, routingKey: r, customFields: [{key: entity_id, value: x}]}]
    - webhookConfigs: [{url: "http://h/", httpConfig: {tlsConfig: {ca: {secret: *token}}}}]
    - webhookConfigs: [{url: "http://h/", httpConfig: {tlsConfig: {cert: {secret: {name: credentials, key: cert}}}}}]
links with functions of Alertmanager:
  explained: {"(route.routes|receivers):": prometheus-operator knows only Go's own functions}
  receivers: [{pushoverConfigs: [{userKey: *token, token: *token, url: "http://h/{{ .Status | toUpper }}"}]}]
