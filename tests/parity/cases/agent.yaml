# PrometheusAgent: the same jobs in another order, and no rules.
plain:
  versions: [v2.53.0, v3.5.0, v3.16.0]
  PrometheusAgent: {}
  ServiceMonitor: {}
  PodMonitor: {}
  Probe: {}
  ScrapeConfig: {}
every section:
  versions: [v2.53.0, v2.54.0, v3.5.0, v3.16.0]
  PrometheusAgent:
    scrapeInterval: 1m
    scrapeTimeout: 20s
    externalLabels: {region: eu}
    remoteWrite: [{url: 'http://remote/write'}]
    tsdb: {outOfOrderTimeWindow: 10m}
    tracingConfig: {endpoint: otel:4317}
    runtime: {goGC: 50}
    additionalScrapeConfigs: {name: more, key: scrape}
    enforcedSampleLimit: 5
    shards: 2
  ServiceMonitor: {}
  PodMonitor: {}
  objects:
    - {apiVersion: v1, kind: Secret, metadata: {name: more}, stringData: {scrape: '[{job_name: one}]'}}
newer sections:
  versions: [v3.7.0, v3.10.0, v3.16.0]
  PrometheusAgent:
    scrapeNativeHistograms: true
    extraScrapeMetrics: true
    tsdb: {outOfOrderTimeWindow: 10m, staleSeriesCompactionThreshold: '0.5', chunkEncoding: {floats: Xor2}}
    otlp: {promoteScopeMetadata: true, labelNameUnderscoreSanitization: false, labelNamePreserveMultipleUnderscores: false}
