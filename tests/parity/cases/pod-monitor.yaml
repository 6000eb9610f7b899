# What differs from ServiceMonitors.
plain:
  versions: [v2.30.0, v2.45.0, v3.5.0, v3.16.0]
  PodMonitor: {}
every simple field:
  PodMonitor:
    podMetricsEndpoints:
      - port: web
        path: /m
        scheme: https
        params: {b: ['1', '2'], a: [x]}
        interval: 20s
        scrapeTimeout: 10s
        honorLabels: true
        honorTimestamps: false
        trackTimestampsStaleness: false
        followRedirects: true
        enableHttp2: true
        filterRunning: false
        proxyUrl: http://proxy:3128
port by number:
  PodMonitor: {podMetricsEndpoints: [{portNumber: 8080}]}
target port by number:
  PodMonitor: {podMetricsEndpoints: [{targetPort: 8080}]}
target port by name:
  PodMonitor: {podMetricsEndpoints: [{targetPort: metrics}]}
no port:
  PodMonitor: {podMetricsEndpoints: [{path: /m}]}
labels:
  Prometheus: {podTargetLabels: [team]}
  PodMonitor: {jobLabel: app.kubernetes.io/name, podTargetLabels: [a-b]}
selector with expressions:
  PodMonitor:
    selector:
      matchLabels: {b.c/d: x, a: ''}
      matchExpressions:
        - {key: tier, operator: In, values: [front, back]}
        - {key: env, operator: NotIn, values: [test]}
        - {key: monitored, operator: Exists}
        - {key: secret, operator: DoesNotExist}
selection by role:
  PodMonitor: {selectorMechanism: RoleSelector}
nodes attached:
  versions: [v2.34.0, v2.35.0]
  PodMonitor: [{attachMetadata: {node: true}}, {attachMetadata: {node: false}}, {attachMetadata: {}}]
relabelings:
  PodMonitor:
    podMetricsEndpoints:
      - port: web
        relabelings: [{sourceLabels: [a], targetLabel: b}]
        metricRelabelings: [{action: drop, sourceLabels: [__name__], regex: go_.*}]
limits and histograms:
  PodMonitor:
    sampleLimit: 1
    targetLimit: 2
    labelLimit: 3
    labelNameLengthLimit: 4
    labelValueLengthLimit: 5
    keepDroppedTargets: 6
    bodySizeLimit: 7MB
    nativeHistogramBucketLimit: 100
    nativeHistogramMinBucketFactor: '1.1'
    scrapeClassicHistograms: false
    convertClassicHistogramsToNHCB: false
    fallbackScrapeProtocol: PrometheusText1.0.0
credentials:
  PodMonitor:
    - podMetricsEndpoints: [{port: web, basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}}]
    - podMetricsEndpoints: [{port: web, bearerTokenSecret: {name: credentials, key: token}}]
    - podMetricsEndpoints: [{port: web, authorization: {type: ' Custom ', credentials: {name: credentials, key: token}}}]
    - podMetricsEndpoints: [{port: web, tlsConfig: {}}]
    - podMetricsEndpoints: [{port: web, tlsConfig: {ca: {configMap: {name: settings, key: ca}}, serverName: x}}]
    - podMetricsEndpoints: [{port: web, bearerTokenSecret: {name: credentials, key: missing}}]
