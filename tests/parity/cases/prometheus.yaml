# What a Prometheus says of itself.
nothing selected:
  versions: [v2.30.0, v2.55.0, v3.5.0, v3.16.0]
  Prometheus: {}
no selectors:
  Prometheus: {serviceMonitorSelector: null, podMonitorSelector: null, probeSelector: null, scrapeConfigSelector: null}
no rules selected:
  Prometheus: {ruleSelector: null}
  ServiceMonitor: {}
global section:
  versions: [v2.15.0, v2.16.0, v2.49.0, v2.53.0, v2.55.0, v3.0.0, v3.4.0, v3.5.0, v3.16.0]
  Prometheus:
    scrapeInterval: 1m
    scrapeTimeout: 20s
    evaluationInterval: 2m
    scrapeProtocols: [PrometheusText1.0.0, PrometheusText0.0.4]
    queryLogFile: query.log
    scrapeFailureLogFile: failures.log
    ruleQueryOffset: 5s
    runtime: {goGC: 50}
    nameValidationScheme: Legacy
    nameEscapingScheme: Dots
    convertClassicHistogramsToNHCB: true
    scrapeClassicHistograms: true
log files elsewhere:
  Prometheus: {queryLogFile: /data/query.log, scrapeFailureLogFile: ./failures.log}
runtime that says nothing:
  Prometheus: {runtime: {}}
external labels:
  Prometheus: {externalLabels: {region: eu, prometheus: mine, a: 'yes'}}
external labels renamed:
  Prometheus: {prometheusExternalLabelName: server, replicaExternalLabelName: copy.x, externalLabels: {prometheus: mine}, alerting: {alertmanagers: [{name: a, port: web}]}}
external labels turned off:
  Prometheus: {prometheusExternalLabelName: '', replicaExternalLabelName: '', alerting: {alertmanagers: [{name: a, port: web}]}}
storage:
  versions: [v2.28.0, v2.29.0, v2.39.0, v3.5.0, v3.16.0]
  Prometheus: {exemplars: {maxSize: 1000}, tsdb: {outOfOrderTimeWindow: 10m}}
tracing:
  Prometheus:
    tracingConfig:
      endpoint: otel:4317
      clientType: grpc
      samplingFraction: '0.1'
      insecure: true
      headers: {X-A: b}
      compression: gzip
      timeout: 5s
      tlsConfig: {ca: {secret: {name: credentials, key: ca}}}
tracing in short:
  versions: [v2.30.0, v3.5.0, v3.16.0]
  Prometheus: {tracingConfig: {endpoint: otel:4317}}
otlp:
  versions: [v2.54.0, v2.55.0, v3.0.0, v3.1.0, v3.4.0, v3.5.0, v3.16.0]
  Prometheus:
    otlp:
      promoteResourceAttributes: [service.name, a]
      translationStrategy: UnderscoreEscapingWithSuffixes
      keepIdentifyingResourceAttributes: true
      convertHistogramsToNHCB: true
otlp with all attributes:
  versions: [v3.4.0, v3.5.0, v3.16.0]
  Prometheus: {otlp: {promoteAllResourceAttributes: true, ignoreResourceAttributes: [a]}}
otlp without translation:
  versions: [v3.3.0, v3.4.0]
  Prometheus: {otlp: {translationStrategy: NoTranslation}}
otlp that contradicts itself:
  Prometheus: {otlp: {promoteAllResourceAttributes: true, promoteResourceAttributes: [a]}}
otlp that contradicts the names:
  Prometheus: {nameValidationScheme: Legacy, otlp: {translationStrategy: NoUTF8EscapingWithSuffixes}}
otlp that says nothing:
  Prometheus: {otlp: {}}
shards:
  Prometheus: {shards: 3}
  ServiceMonitor: {}
  PodMonitor: {}
  ScrapeConfig: [{}, {relabelings: [{action: hashmod, sourceLabels: [a], modulus: 2, targetLabel: b}]}]
additional configuration:
  Prometheus: &additional
    additionalScrapeConfigs: {name: more, key: scrape}
    additionalAlertRelabelConfigs: {name: more, key: relabel}
    additionalAlertManagerConfigs: {name: more, key: alertmanagers}
  objects: &more
    - apiVersion: v1
      kind: Secret
      metadata: {name: more}
      stringData:
        scrape: |
          - job_name: one
            static_configs: [{targets: [a], labels: {x: 'yes', z: 010}}]
            relabel_configs: [{source_labels: [a], target_label: b}]
          - job_name: two
            scrape_interval: 5s
            relabel_configs: [{source_labels: [a], modulus: 2, target_label: b, action: hashmod}]
          - job_name: three
        relabel: |
          - {source_labels: [a], target_label: b}
        alertmanagers: |
          - static_configs: [{targets: [am:9093]}]
  ServiceMonitor: {}
additional configuration with shards:
  Prometheus: {<<: *additional, shards: 2}
  objects: *more
additional configuration missing:
  Prometheus: {additionalScrapeConfigs: {name: nobody, key: a}}
additional configuration missing and optional:
  Prometheus: {additionalScrapeConfigs: {name: nobody, key: a, optional: true}, additionalAlertRelabelConfigs: {name: credentials, key: nothing, optional: true}}
additional configuration that is no list:
  Prometheus: {additionalScrapeConfigs: {name: credentials, key: user}}
api server elsewhere:
  Prometheus:
    apiserverConfig: {host: 'https://api:6443', authorization: {credentialsFile: /token}, tlsConfig: {caFile: /ca}, proxyUrl: http://proxy:3128}
  ServiceMonitor: {}
  PodMonitor: {}
  Probe: {targets: {ingress: {selector: {}}}}
api server with credentials:
  Prometheus:
    apiserverConfig:
      host: https://api:6443
      basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}
      tlsConfig: {ca: {secret: {name: credentials, key: ca}}}
  ServiceMonitor: {}
api server with deprecated fields:
  Prometheus: {apiserverConfig: {host: 'https://api:6443', bearerToken: abc}}
  ServiceMonitor: {}
timeout longer than interval:
  Prometheus: {scrapeInterval: 10s, scrapeTimeout: 20s}
timeout longer than the default interval:
  Prometheus: {scrapeTimeout: 40s}
native histograms:
  versions: [v3.7.0, v3.8.0, v3.16.0]
  Prometheus: {scrapeNativeHistograms: true}
  ServiceMonitor: [{scrapeNativeHistograms: false}, {}]
  PodMonitor: {scrapeNativeHistograms: true}
  Probe: {scrapeNativeHistograms: true}
  ScrapeConfig: {scrapeNativeHistograms: true}
extra scrape metrics:
  versions: [v2.40.0, v3.9.0, v3.10.0, v3.16.0]
  Prometheus: {extraScrapeMetrics: true}
  ServiceMonitor: [{extraScrapeMetrics: false}, {}]
  PodMonitor: {extraScrapeMetrics: true}
  Probe: {extraScrapeMetrics: true}
  ScrapeConfig: {extraScrapeMetrics: true}
histograms and extra metrics turned off:
  Prometheus: {scrapeNativeHistograms: false, extraScrapeMetrics: false}
database settings:
  versions: [v3.9.0, v3.10.0, v3.12.0, v3.13.0, v3.16.0]
  Prometheus: {tsdb: {staleSeriesCompactionThreshold: '0.5', chunkEncoding: {floats: Xor2}}}
database settings that change nothing:
  Prometheus: {tsdb: {staleSeriesCompactionThreshold: 0, chunkEncoding: {}}}
plain chunks:
  Prometheus: {tsdb: {staleSeriesCompactionThreshold: 1, chunkEncoding: {floats: Xor}}}
plain chunks with start timestamps:
  versions: [v3.12.0, v3.16.0]
  Prometheus: {enableFeatures: [st-storage], tsdb: {chunkEncoding: {floats: Xor}}}
stale series above one:
  versions: [v3.9.0, v3.16.0]
  Prometheus: {tsdb: {staleSeriesCompactionThreshold: '1.5'}}
stale series below zero:
  Prometheus: {tsdb: {staleSeriesCompactionThreshold: -1}}
tracing in upper case:
  Prometheus: {tracingConfig: {endpoint: otel:4317, clientType: GRPC, compression: Gzip}}
tracing over http:
  Prometheus: {tracingConfig: {endpoint: otel:4318, clientType: HTTP}}
tracing above one:
  Prometheus: {tracingConfig: {endpoint: otel:4318, clientType: http, samplingFraction: 2}}
otlp label names:
  versions: [v3.5.0, v3.6.0, v3.7.0, v3.8.0, v3.16.0]
  Prometheus:
    otlp: {promoteScopeMetadata: true, labelNameUnderscoreSanitization: false, labelNamePreserveMultipleUnderscores: false}
otlp without suffixes:
  versions: [v2.55.0, v3.5.0, v3.6.0, v3.16.0]
  Prometheus: {otlp: {translationStrategy: UnderscoreEscapingWithoutSuffixes}}
otlp without translation and with legacy names:
  Prometheus: {nameValidationScheme: Legacy, otlp: {translationStrategy: NoTranslation}}
external labels in utf8:
  versions: [v2.55.0, v3.16.0]
  Prometheus: {externalLabels: {a.b: c}}
external labels in utf8 with legacy names:
  Prometheus: {nameValidationScheme: Legacy, externalLabels: {a.b: c}}
log level:
  versions: [v3.14.0, v3.15.0, v3.16.0]
  Prometheus: {logLevel: debug}
log level and garbage collection:
  Prometheus: {logLevel: info, runtime: {goGC: 50}}
