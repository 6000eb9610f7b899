# What an endpoint of a ServiceMonitor can say.
plain:
  versions: [v2.30.0, v2.45.0, v2.55.0, v3.0.0, v3.5.0, v3.16.0]
  ServiceMonitor: {}
no endpoints:
  ServiceMonitor: {endpoints: []}
two endpoints of one port:
  ServiceMonitor: {endpoints: [{port: web}, {port: web, path: /other}]}
several monitors, in order:
  ServiceMonitor: [{}, {jobLabel: x}, {}]
every simple field:
  ServiceMonitor:
    endpoints:
      - port: web
        path: /m
        scheme: https
        params: {b: ['1', '2'], a: [x]}
        interval: 20s
        scrapeTimeout: 10s
        honorLabels: true
        honorTimestamps: false
        trackTimestampsStaleness: true
        followRedirects: false
        enableHttp2: false
        filterRunning: false
fields by version:
  versions: [v2.20.0, v2.26.0, v2.35.0, v2.43.0, v2.48.0]
  ServiceMonitor:
    attachMetadata: {node: true}
    endpoints:
      - port: web
        trackTimestampsStaleness: true
        honorTimestamps: true
        followRedirects: true
        enableHttp2: true
        proxyUrl: http://proxy:3128
        noProxy: example.com
target port by number:
  ServiceMonitor: {endpoints: [{targetPort: 8080}]}
target port by name:
  ServiceMonitor: {endpoints: [{targetPort: metrics}]}
target port zero:
  ServiceMonitor: {endpoints: [{targetPort: 0}]}
port wins over target port:
  ServiceMonitor: {endpoints: [{port: web, targetPort: 8080}]}
no port:
  ServiceMonitor: {endpoints: [{path: /m}]}
timestamps overridden:
  Prometheus: {overrideHonorLabels: true, overrideHonorTimestamps: true}
  ServiceMonitor: {endpoints: [{port: web, honorLabels: true, honorTimestamps: true}, {port: other}]}
labels of services and pods:
  Prometheus: {podTargetLabels: [team, app.kubernetes.io/name]}
  ServiceMonitor: {jobLabel: app.kubernetes.io/component, targetLabels: [a-b, c], podTargetLabels: [d/e]}
selector with expressions:
  ServiceMonitor:
    selector:
      matchLabels: {b.c/d: x, a: ''}
      matchExpressions:
        - {key: tier, operator: In, values: [front, back]}
        - {key: env, operator: NotIn, values: [test]}
        - {key: monitored, operator: Exists}
        - {key: secret, operator: DoesNotExist}
empty selector:
  ServiceMonitor: {selector: {}}
selection by role:
  versions: [v2.16.0, v2.17.0, v3.5.0, v3.16.0]
  ServiceMonitor:
    selectorMechanism: RoleSelector
    selector:
      matchLabels: {b: x, a: y}
      matchExpressions:
        - {key: tier, operator: In, values: [front, back]}
        - {key: env, operator: NotIn, values: [test]}
        - {key: monitored, operator: Exists}
        - {key: secret, operator: DoesNotExist}
selection by role with endpoint slices:
  Prometheus: {serviceDiscoveryRole: EndpointSlice}
  ServiceMonitor: {selectorMechanism: RoleSelector}
endpoint slices:
  versions: [v2.20.0, v2.21.0, v3.5.0, v3.16.0]
  Prometheus: {serviceDiscoveryRole: EndpointSlice}
  ServiceMonitor: {}
all namespaces:
  ServiceMonitor: {namespaceSelector: {any: true}}
some namespaces:
  ServiceMonitor: {namespaceSelector: {matchNames: [b, a]}}
namespace selectors ignored:
  Prometheus: {ignoreNamespaceSelectors: true}
  ServiceMonitor: [{namespaceSelector: {any: true}}, {namespaceSelector: {matchNames: [b, a]}}]
relabelings:
  ServiceMonitor:
    endpoints:
      - port: web
        relabelings:
          - {sourceLabels: [a, b], separator: '@', regex: (.*)@x, targetLabel: c, replacement: $1-y}
          - {action: Drop, sourceLabels: [d], regex: 'yes'}
          - {action: hashmod, sourceLabels: [d], modulus: 3, targetLabel: e}
          - {action: LabelMap, regex: __meta_kubernetes_pod_label_(.+)}
          - {action: labeldrop, regex: tmp_.*}
          - {sourceLabels: [a], targetLabel: b, replacement: ''}
        metricRelabelings:
          - {action: keep, sourceLabels: [__name__], regex: up|go_.*}
relabelings by version:
  versions: [v2.35.0, v2.36.0, v2.41.0]
  ServiceMonitor:
    - endpoints: [{port: web, relabelings: [{action: Lowercase, sourceLabels: [a], targetLabel: a}]}]
    - endpoints: [{port: web, metricRelabelings: [{action: KeepEqual, sourceLabels: [a], targetLabel: b}]}]
wrong relabelings are left out:
  ServiceMonitor:
    - endpoints: [{port: web, relabelings: [{regex: (, targetLabel: a}]}]
    - endpoints: [{port: web, relabelings: [{action: replace}]}]
    - endpoints: [{port: web, relabelings: [{action: hashmod, targetLabel: a}]}]
    - endpoints: [{port: web, relabelings: [{action: labeldrop, regex: a, sourceLabels: [b]}]}]
    - {}
timeout longer than interval:
  Prometheus: {scrapeInterval: 10s}
  ServiceMonitor:
    - endpoints: [{port: web, scrapeTimeout: 20s}]
    - endpoints: [{port: web, interval: 5s, scrapeTimeout: 6s}]
    - endpoints: [{port: web, interval: 1m, scrapeTimeout: 20s}]
limits:
  versions: [v2.20.0, v2.26.0, v2.27.0, v2.28.0, v2.45.0, v2.47.0, v3.5.0, v3.16.0]
  ServiceMonitor:
    sampleLimit: 1
    targetLimit: 2
    labelLimit: 3
    labelNameLengthLimit: 4
    labelValueLengthLimit: 5
    keepDroppedTargets: 6
    bodySizeLimit: 7MB
histograms and protocols:
  versions: [v2.44.0, v2.45.0, v2.49.0, v2.50.0, v3.0.0, v3.5.0, v3.16.0]
  ServiceMonitor:
    scrapeProtocols: [PrometheusText1.0.0, PrometheusProto]
    fallbackScrapeProtocol: PrometheusText0.0.4
    scrapeClassicHistograms: true
    nativeHistogramBucketLimit: 100
    nativeHistogramMinBucketFactor: '1.5'
    convertClassicHistogramsToNHCB: true
unknown scrape class:
  ServiceMonitor: [{scrapeClass: nobody}, {}]
role of its own:
  versions: [v2.20.0, v3.16.0]
  ServiceMonitor: [{serviceDiscoveryRole: EndpointSlice}, {serviceDiscoveryRole: EndpointSlice, selectorMechanism: RoleSelector}]
role of its own against that of the prometheus:
  Prometheus: {serviceDiscoveryRole: EndpointSlice}
  ServiceMonitor: {serviceDiscoveryRole: Endpoints}
label names in utf8:
  versions: [v2.55.0, v3.0.0, v3.16.0]
  ServiceMonitor: &utf8
    - endpoints: [{port: web, relabelings: [{sourceLabels: [a.b], targetLabel: c}]}]
    - endpoints: [{port: web, relabelings: [{sourceLabels: [a], targetLabel: c.d}]}]
    - endpoints: [{port: web, metricRelabelings: [{action: labelmap, regex: a(.*), replacement: c.$1}]}]
    - endpoints: [{port: web, scheme: HTTPS}]
label names in utf8 with legacy names:
  Prometheus: {nameValidationScheme: Legacy}
  ServiceMonitor: *utf8
durations of zero:
  ServiceMonitor:
    - endpoints: [{port: web, interval: '0', scrapeTimeout: 20s}]
    - endpoints: [{port: web, interval: 0s}, {port: web, scrapeTimeout: '0'}]
