# Settings that monitors take over from a class.
default class:
  Prometheus: &classes
    scrapeClasses:
      - name: standard
        default: true
        tlsConfig: {caFile: /class/ca, certFile: /class/cert, keyFile: /class/key, insecureSkipVerify: true}
        relabelings: [{sourceLabels: [a], targetLabel: from_class}]
        metricRelabelings: [{action: drop, sourceLabels: [__name__], regex: class_.*}]
        attachMetadata: {node: true}
        fallbackScrapeProtocol: PrometheusText0.0.4
      - name: other
        authorization: {type: Class, credentials: {name: credentials, key: token}}
        relabelings: [{sourceLabels: [b], targetLabel: other}]
      - name: files
        authorization: {credentialsFile: /class/token}
        tlsConfig: {ca: {configMap: {name: settings, key: ca}}, serverName: class}
  ServiceMonitor:
    - {endpoints: [{port: web, relabelings: [{sourceLabels: [c], targetLabel: own}], metricRelabelings: [{action: drop, sourceLabels: [__name__], regex: own}]}]}
    - {attachMetadata: {node: false}, fallbackScrapeProtocol: PrometheusProto}
  PodMonitor: {}
  Probe: {}
  ScrapeConfig: {}
named class:
  Prometheus: *classes
  ServiceMonitor: [{scrapeClass: other}, {scrapeClass: files}]
  PodMonitor: [{scrapeClass: other}, {scrapeClass: files}]
  Probe: [{scrapeClass: other}, {scrapeClass: files}]
  ScrapeConfig: [{scrapeClass: other}, {scrapeClass: files}]
class and own tls:
  Prometheus: *classes
  ServiceMonitor:
    - endpoints: [{port: web, tlsConfig: {serverName: own}}]
    - endpoints: [{port: web, tlsConfig: {caFile: /own/ca}}]
    - endpoints: [{port: web, tlsConfig: {ca: {configMap: {name: settings, key: ca}}}}]
    - endpoints: [{port: web, tlsConfig: {}}]
  PodMonitor:
    - podMetricsEndpoints: [{port: web, tlsConfig: {serverName: own}}]
    - podMetricsEndpoints: [{port: web, tlsConfig: {}}]
  Probe: {tlsConfig: {serverName: own}}
  ScrapeConfig: {tlsConfig: {serverName: own}}
class and own authorization:
  Prometheus: *classes
  ServiceMonitor:
    - scrapeClass: other
      endpoints: [{port: web, authorization: {credentials: {name: credentials, key: secret}}}]
class with relabelings of the enforced namespace:
  Prometheus:
    enforcedNamespaceLabel: tenant
    scrapeClasses: [{name: a, default: true, relabelings: [{targetLabel: tenant, replacement: class}]}]
  ServiceMonitor: {}
  ScrapeConfig: {relabelings: [{targetLabel: x, replacement: y}]}
two defaults:
  Prometheus: {scrapeClasses: [{name: a, default: true}, {name: b, default: true}]}
  ServiceMonitor: {}
secrets of a class for monitors elsewhere:
  Prometheus:
    serviceMonitorNamespaceSelector: {matchLabels: {parity: class}}
    scrapeClasses: [{name: a, default: true, tlsConfig: {ca: {secret: {name: credentials, key: ca}}}}]
  objects:
    - {apiVersion: v1, kind: Namespace, metadata: {name: class-elsewhere, labels: {parity: class}}}
    - {apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: a, namespace: class-elsewhere}, spec: {selector: {}, endpoints: [{port: web}]}}
