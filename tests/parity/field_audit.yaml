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
  Alertmanager: {version: v0.35.0, alertmanagerConfigSelector: {}}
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
values:  # by the name of the field; the first is used for a parent
  basicAuth: [{username: &token {name: credentials, key: token}, password: *token}]
  authorization: [{credentials: *token}]
  additionalScrapeConfigs: [{name: credentials, key: jobs}]
  persistentVolumeClaimRetentionPolicy: [{whenDeleted: Delete}]
  scrapeClass: [a, b]
  files: [[/a.json], [/b.json]]
  partial_response_strategy: [warn, abort]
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
      thanos: {objectStorageConfig: *token, tracingConfig: *token}
    - &files {web: {tlsConfig: {certFile: /c, keyFile: /k}}}
    - {version: v2.10.0, remoteWrite: [{url: "http://a.example.com"}]}
    - {version: v2.30.0}
  PrometheusAgent: *prometheus
  Alertmanager:
    - {replicas: 2, storage: *storage, web: *web, clusterTLS: {server: *tls, client: *tls}, alertmanagerConfiguration: {name: p}}
    - *files
    - {}
  ThanosRuler: [*both, *files]
  ServiceMonitor: [{selector: {}, endpoints: [{port: web}]}]
  PodMonitor: [{selector: {}, podMetricsEndpoints: [{port: web}]}]
  Probe: []
  ScrapeConfig: []
  PrometheusRule: []
  AlertmanagerConfig: []
