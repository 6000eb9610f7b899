# What field_audit.py needs besides the parity cases. Extend it if a field that is read is reported as unread.
servers:  # merged into every example
  Prometheus:
    version: v3.16.0
    serviceMonitorSelector: {}
    podMonitorSelector: {}
    probeSelector: {}
    scrapeConfigSelector: {}
    ruleSelector: {}
    scrapeClasses: [{name: a, attachMetadata: {node: true}, tlsConfig: {serverName: a}}, {name: b}]
  PrometheusAgent: {version: v3.16.0, serviceMonitorSelector: {}, podMonitorSelector: {}, probeSelector: {}, scrapeConfigSelector: {}}
  Alertmanager: {version: v0.35.0, alertmanagerConfigSelector: {}, alertmanagerConfigFileSystemMode: AllowAll}
  ThanosRuler: {version: v0.42.0, ruleSelector: {}, queryEndpoints: ["query:9090"]}
selected by: {AlertmanagerConfig: Alertmanager}
selected:
  ServiceMonitor: {selector: {}, endpoints: [{port: web, honorLabels: true, honorTimestamps: true}], namespaceSelector: {any: true}}
  PodMonitor: {selector: {}, podMetricsEndpoints: [{port: web}]}
  Probe: {prober: {url: "prober:9115"}, targets: {staticConfig: {static: [example.com]}}}
  ScrapeConfig: {staticConfigs: [{targets: ["example.com:9100"]}]}
  PrometheusRule: {groups: [{name: g, rules: [{alert: A, expr: up}]}]}
  AlertmanagerConfig: {route: {receiver: r}, receivers: [{name: r}]}
needs:  # the fields that must be set beside a field
  cert: [keySecret]
  keySecret: [cert]
  certFile: [keyFile]
  keyFile: [certFile]
  accessKey: [secretKey]
  secretKey: [accessKey]
  noProxy: [proxyUrl]
  proxyConnectHeader: [proxyUrl]
  externalId: [roleArn]
  startTime: [endTime]
  endTime: [startTime]
  client_ca: [clientAuthType]
  clientCAFile: [clientAuthType]
values:  # by the name of the field; the first is used for a parent
  basicAuth: [{username: &token {name: credentials, key: token}, password: *token}]
  authorization: [{credentials: *token}]
  additionalScrapeConfigs: [{name: credentials, key: jobs}]
  key: [token, url]  # keys that the Secret has, because the plan for any other only reads it
  persistentVolumeClaimRetentionPolicy: [{whenDeleted: Delete}]
  scrapeClass: [a, b]
  clusterAdvertiseAddress: ["192.0.2.1:9094"]
  enableFeatures: [[classic-mode], [promql-experimental-functions]]
  clientAuthType: [VerifyClientCertIfGiven, RequestClientCert]
  grpcServerTlsConfig: [{certFile: /c, keyFile: /k}]
  minVersion: [TLS12, TLS13]
  maxVersion: [TLS13, TLS12]
  cipherSuites: [[TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]]
  curvePreferences: [[X25519]]
  curves: [[X25519]]
  accessKey: [SCWAAAAAAAAAAAAAAAAA, SCWBBBBBBBBBBBBBBBBB]
  clientId: &ids [00000000-0000-0000-0000-000000000001, 00000000-0000-0000-0000-000000000002]
  projectID: *ids
  tenantId: *ids
  staleSeriesCompactionThreshold: ["0.1", "0.2"]
  relabelings: &steps
    - [{sourceLabels: [a], targetLabel: b}, {action: hashmod, modulus: 2, targetLabel: b}, {action: labeldrop, regex: a}]
  metricRelabelings: *steps
  writeRelabelConfigs: *steps
  startTime: ["08:00", "09:00"]
  endTime: ["17:00", "18:00"]
  spec: [{resources: {requests: {storage: 1Gi}}}, {resources: {requests: {storage: 2Gi}}}]
  existingSecret: [{name: credentials, key: user}]
  files: [[/a.json], [/b.json]]
specs:
  Prometheus: &prometheus
    - &both
      enforcedNamespaceLabel: namespace
      excludedFromEnforcement: [{resource: servicemonitors, namespace: default, name: p}]
      scrapeClasses: [{name: c, default: true}]
      storage: &storage {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}}
      web: &web {tlsConfig: &tls {cert: {secret: {name: credentials, key: cert}}, keySecret: {name: credentials, key: key}}}
      shards: 2
      shardingStrategy: {mode: Topology, topology: {values: [a, b]}}
      prometheusRulesExcludedFromEnforce: [{ruleNamespace: default, ruleName: p}]
      serviceMonitorSelector: &selector {matchExpressions: [{key: team, operator: In, values: [a]}]}
      ruleSelector: *selector
      thanos: {objectStorageConfig: *token, tracingConfig: *token}
    - &files {web: {tlsConfig: {certFile: /c, keyFile: /k}}}
    - web: &mutual {tlsConfig: {certFile: /c, keyFile: /k, clientCAFile: /a, clientAuthType: RequireAndVerifyClientCert}}
      containers: [{name: prometheus, startupProbe: &probe {tcpSocket: {port: web}}}]
    - {version: v2.10.0, remoteWrite: [{url: "http://a.example.com", queueConfig: {maxRetries: 1}}]}
    - {version: v2.30.0}
    - scrapeClasses: [{name: c, default: true, attachMetadata: {node: true}, tlsConfig: {serverName: a}}]
    - remoteRead: [{url: "http://a.example.com", authorization: {credentialsFile: /t}}]
      remoteWrite:
        - url: "http://a.example.com"
          azureAd: {oauth: {clientId: 00000000-0000-0000-0000-000000000001, clientSecret: *token, tenantId: a}}
      scrapeClasses: [{name: c, default: true, authorization: {credentialsFile: /t}}]
  PrometheusAgent: *prometheus
  Alertmanager:
    - {}
    - {replicas: 2, storage: *storage, web: *web, clusterTLS: {server: *tls, client: *tls}, alertmanagerConfiguration: {name: p}}
    - {replicas: 2, web: {tlsConfig: &paths {certFile: /c, keyFile: /k}}, clusterTLS: {server: *paths, client: *tls}}
    - {alertmanagerConfigSelector: *selector, web: *mutual, containers: [{name: alertmanager, readinessProbe: *probe}]}
  ThanosRuler:
    - *both
    - *files
    - {web: *mutual}
    - {enforcedNamespaceLabel: n, excludedFromEnforcement: [{resource: prometheusrules, namespace: default, name: p}]}
  ServiceMonitor: [{selector: {}, endpoints: [{port: web}]}]
  PodMonitor: [{selector: {}, podMetricsEndpoints: [{port: web}]}]
  Probe: [{prober: {url: "a:1"}, targets: {ingress: {}}}]
  ScrapeConfig: []
  PrometheusRule: []
  AlertmanagerConfig:
    - route: {receiver: abc}
      receivers:
        - name: abc
          pushoverConfigs: [{tokenFile: /t, userKeyFile: /u}]
          telegramConfigs: [{botTokenFile: /t, chatID: 1}]
        - name: def
rejected:  # always, with a message; by kind and the start of the path
  ThanosRuler: [spec.remoteWrite.azureAd.workloadIdentity]
invisible:  # read, but not in a way that changes the objects of one plan; by the end of the path
  .partial_response_strategy: only a ThanosRuler writes it
  .alertmanagerConfigFileSystemMode: only skips AlertmanagerConfigs
  .paused: stops all writes
  .arbitraryFSAccessThroughSMs.deny: only skips monitors
  .shardRetentionPolicy.whenScaled: needs a surplus shard
  .retain.retentionPeriod: needs a surplus shard
  .alertmanagerConfiguration.name: needs a second AlertmanagerConfig
  .scrapeClasses.name: needs a monitor that names the class
  .excludedFromEnforcement.group: has one valid value
  .volumeClaimTemplate.apiVersion: has one valid value
  .volumeClaimTemplate.kind: has one valid value
  spec.mode: has one valid value
