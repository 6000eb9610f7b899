# Cases for routes, the base configuration and the flags. cases.py describes the format.
.anchors:
  - &token {name: credentials, key: token}
  - &url {name: urls, key: plain}
  - &omitted we omit and report a field that the version lacks, where prometheus-operator rejects the Alertmanager
  - &files
    - telegramConfigs: [{chatID: 1, botTokenFile: /etc/token}]
    - pushoverConfigs: [{userKeyFile: /etc/key, token: *token}]
    - pushoverConfigs: [{userKey: *token, tokenFile: /etc/token}]
    - telegramConfigs: [{chatID: 1, botToken: *token}]
  - &file [{telegramConfigs: [{chatID: 1, botTokenFile: /etc/token}]}]
  - &inhibition
    inhibitRules:
      - sourceMatch: [{name: severity, value: critical, matchType: "="}, {name: a, value: b.*, regex: true}]
        targetMatch: [{name: severity, value: "war.*", matchType: "=~"}, {name: a, value: b, regex: false}]
        equal: [alertname]

routes:
  versions: [v0.23.0, v0.35.0]
  configs:
    - route:
        receiver: us
        groupBy: [job, alertname]
        groupWait: 30s
        groupInterval: 5m
        repeatInterval: 1d
        continue: false
        matchers: [{name: a, value: "b\"\\\n", matchType: "!="}, {name: c, value: d.*, regex: true}, {name: e}]
        muteTimeIntervals: [night]
        activeTimeIntervals: [night]
        routes:
          - {groupBy: ["..."], continue: true, matchers: [{name: a, value: "x|y", matchType: "!~"}], routes: [{receiver: us}]}
      muteTimeIntervals:
        - name: night
          timeIntervals:
            - times: [{startTime: "00:00", endTime: "06:00"}]
              weekdays: ["Monday:friday", sunday]
              daysOfMonth: [{start: 1, end: 5}, {start: -3, end: -1}]
              months: ["january:3", "12"]
              years: ["2026:2028"]
route labels:
  explained: {"v0-33-0.configuration.(route.routes|receivers):": we omit and report the labels}
  versions: [v0.33.0, v0.34.0]
  configs:
    - route:
        receiver: us
        labels: [{key: team, value: "{{ .GroupLabels.team }}"}]
        routes: [{labels: [{key: tier, value: "1"}]}]
route label with a function of Alertmanager:
  configs: [{route: {receiver: us, labels: [{key: team, value: "{{ .GroupLabels.team | toUpper }}"}]}}]
  explained: {"(route.routes|receivers):": prometheus-operator knows only Go's own functions}
route label that does not parse:
  configs: [{route: {receiver: us, labels: [{key: team, value: "{{ .GroupLabels"}]}}]
child route with empty fields:
  configs: [{route: {receiver: us, groupBy: [job], routes: [{groupBy: [], receiver: null, matchers: null}]}}]
child route with other capitals:
  configs: [{route: {receiver: us, routes: [{Receiver: us, groupby: [a], matchers: [{name: a, matchtype: "!="}]}]}}]
child route with an unknown field:
  configs: [{route: {receiver: us, routes: [{match: {a: b}}]}}]
weekend:
  versions: [v0.34.2, v0.35.0]
  configs: [{muteTimeIntervals: [{name: weekend, timeIntervals: [{weekdays: ["saturday:sunday"]}]}]}]
  explained: {"v0-35-0.configuration.(route.routes|receivers|mute_time_intervals):": Alertmanager accepts the range}
route with a namespace matcher:
  configs: [{route: {receiver: us, matchers: [{name: namespace, value: other}, {name: a, value: b}]}}]
UTF-8 label names:
  explained: {"matchers\\[0\\]": quotes around the name mean the same}
  configs: [{route: {receiver: us, groupBy: [k8s.pod], matchers: [{name: k8s.pod, value: a, matchType: "="}]}}]
invalid routes:
  configs:
    - {}
    - route: {receiver: nobody}
    - route: {groupBy: [a]}
    - route: {receiver: us, routes: [{groupBy: [a, a]}]}
    - route: {receiver: us, groupBy: [a, "..."]}
    - route: {receiver: us, muteTimeIntervals: [never]}
    - route: {receiver: us, routes: [{matchers: [{name: a, value: b, matchType: "=="}]}]}
    - muteTimeIntervals: [{name: night, timeIntervals: [{times: [{startTime: "22:00", endTime: "06:00"}]}]}]
inhibition:
  configs: [*inhibition, {route: null, inhibitRules: [{equal: [a]}]}]
no matcher strategy:
  alertmanager: {alertmanagerConfigMatcherStrategy: {type: None}}
  configs: [*inhibition]
  receivers: *files
  elsewhere: *file
matcher strategy for other namespaces:
  alertmanager: {alertmanagerConfigMatcherStrategy: {type: OnNamespaceExceptForAlertmanagerNamespace}}
  receivers: *file
  elsewhere: *file
files by default:
  receivers: *files
files allowed:
  alertmanager: {alertmanagerConfigFileSystemMode: AllowAll}
  elsewhere: *file
files denied:
  alertmanager: {alertmanagerConfigFileSystemMode: DenyAll, alertmanagerConfigMatcherStrategy: {type: None}}
  receivers: *files
files in the base:
  alertmanager:
    alertmanagerConfigFileSystemMode: FromAlertmanagerConfigMatcherStrategy
    alertmanagerConfiguration: {name: c0}
  receivers: *files
files denied in the base:
  alertmanager: {alertmanagerConfigFileSystemMode: DenyAll, alertmanagerConfiguration: {name: c0}}
  receivers: *file
own configuration:
  explained_unless_adopted: {templates: &copies "The configuration names checked copies of the template files."}
  own: |
    global: {resolve_timeout: 5m, slack_api_url: "https://slack.example.com/", telegram_bot_token: t}
    route: {receiver: x, routes: [{receiver: x, matchers: [a="b"]}]}
    receivers: [{name: x, webhook_configs: [{url: "http://h/"}]}]
    templates: [/etc/alertmanager/config/*.tmpl]
  receivers: [{slackConfigs: [{channel: c}]}, {telegramConfigs: [{chatID: 1}]}]
global settings:
  versions: [v0.30.0, v0.31.0]
  explained: {"v0-30-0.*theirs None": *omitted}
  explained_unless_adopted: {templates: *copies}
  alertmanager:
    alertmanagerConfiguration:
      name: c0
      templates: [{configMap: {name: settings, key: id}}, {secret: *token}]
      global:
        resolveTimeout: 10m
        slackApiUrl: *url
        opsGenieApiUrl: *url
        opsGenieApiKey: *token
        pagerdutyUrl: https://pd.example.com/
        smtp: {from: a@b.c, smartHost: {host: mail, port: "25"}, hello: h, authUsername: u, authPassword: *token,
               authIdentity: i, authSecret: *token, requireTLS: false, tlsConfig: {serverName: s}, forceImplicitTLS: true}
        telegram: {apiURL: "https://t.example.com/"}
        jira: {apiURL: "https://j.example.com/"}
        webex: {apiURL: "https://w.example.com/"}
        victorops: {apiURL: "https://v.example.com/", apiKey: *token}
        rocketChat: {apiURL: "https://r.example.com/", token: *token, tokenID: *token}
        wechat: {apiURL: "https://c.example.com/", apiSecret: *token, apiCorpID: c}
        httpConfig: {authorization: {type: Token, credentials: *token}, followRedirects: false, enableHttp2: false,
                     proxyUrl: "http://p:1", noProxy: h, proxyConnectHeader: {a: [*token]}, tlsConfig: {serverName: s}}
  configs: [*inhibition]
  receivers: [{emailConfigs: [{to: a@b.c}], opsgenieConfigs: [{message: m}]}]
global Telegram token:
  explained: {"v0-30-0.*theirs None": *omitted}
  versions: [v0.30.0, v0.31.0]
  alertmanager:
    alertmanagerConfiguration:
      name: c0
      global:
        telegram: {botToken: *token}
        httpConfig: {basicAuth: {username: *token, password: *token}, proxyFromEnvironment: true}
  configs: [{}]
  receivers: [{telegramConfigs: [{chatID: 1}]}]
global Telegram token file:
  alertmanager:
    alertmanagerConfigFileSystemMode: DenyAll
    alertmanagerConfiguration:
      name: c0
      global: {telegram: {botTokenFile: /etc/token}, httpConfig: {bearerTokenSecret: *token}}
  configs: [{}]
global Mattermost URL:
  explained: {"v0-31-0.*theirs None": *omitted}
  versions: [v0.31.0, v0.32.0]
  alertmanager:
    alertmanagerConfiguration:
      name: c0
      global:
        mattermost: {webhookURL: *url}
        httpConfig: {oauth2: {clientId: {secret: *token}, clientSecret: *token, tokenUrl: "https://t/"}}
  configs: [{}]
flags:
  explained:
    "web.timeout: theirs '30', ours '30s'": Alertmanager exits without the unit
    "silences.max-(per-silence|silence-size)-bytes": Alertmanager exits for the name that prometheus-operator uses
  versions: [v0.25.0, v0.29.0, v0.35.0]
  alertmanager:
    replicas: 2
    retention: 48h
    externalUrl: https://alerts.example.com/am
    routePrefix: /am
    listenLocal: true
    logLevel: debug
    logFormat: json
    minReadySeconds: 60
    enableFeatures: [receiver-name-in-metrics]
    limits: {maxSilences: 5, maxPerSilenceBytes: 1KB}
    web: {getConcurrency: 4, timeout: 30}
    additionalArgs: [{name: alerts.gc-interval, value: 1h}]
    additionalPeers: ["peer:9094"]
    clusterAdvertiseAddress: 127.0.0.1:9094
    clusterGossipInterval: 1s
    clusterPushpullInterval: 2m
    clusterPeerTimeout: 20s
    clusterLabel: label
    clusterPeerName: $(POD_NAME).east
flags that are zero:
  alertmanager: {replicas: 2, retention: "0", clusterGossipInterval: 0s, clusterPushpullInterval: "0", clusterPeerTimeout: 0m}
flags of a single replica:
  alertmanager: {replicas: 1, minReadySeconds: 60, additionalArgs: [{name: dispatch.start-delay, value: 5s}]}
