# Targets that a prober asks.
static targets:
  versions: [v2.30.0, v2.45.0, v3.5.0, v3.16.0]
  Probe: {}
static targets with labels:
  Probe:
    - targets: {staticConfig: {static: [b, a], labels: {x: 'y'}, relabelingConfigs: [{sourceLabels: [a], targetLabel: b}]}}
    - targets: {staticConfig: {static: [b], labels: {namespace: mine}}}
no targets:
  Probe: [{targets: {staticConfig: {}}}, {targets: {}}, {targets: null}]
ingresses:
  Probe:
    targets:
      ingress:
        selector:
          matchLabels: {b: x, a: ''}
          matchExpressions:
            - {key: tier, operator: In, values: [front, back]}
            - {key: env, operator: NotIn, values: [test]}
            - {key: monitored, operator: Exists}
            - {key: secret, operator: DoesNotExist}
        namespaceSelector: {any: true}
        relabelingConfigs: [{sourceLabels: [a], targetLabel: b}]
static targets win over ingresses:
  Probe: {targets: {staticConfig: {static: [a]}, ingress: {selector: {}}}}
every field:
  Probe:
    jobName: mine
    prober: {url: 'prober.example.com:9115', scheme: https, path: /p, proxyUrl: http://proxy:3128, noProxy: x}
    module: http_2xx
    interval: 20s
    scrapeTimeout: 10s
    params: [{name: module, values: [other]}, {name: b, values: ['1', '2']}, {name: empty}]
    metricRelabelings: [{action: drop, sourceLabels: [__name__], regex: a}]
    sampleLimit: 1
    targetLimit: 2
    labelLimit: 3
    labelNameLengthLimit: 4
    labelValueLengthLimit: 5
    keepDroppedTargets: 6
    scrapeClassicHistograms: true
    nativeHistogramBucketLimit: 100
    scrapeProtocols: [PrometheusProto]
    fallbackScrapeProtocol: PrometheusText0.0.4
parameters without a module:
  Probe: {params: [{name: module, values: [other]}, {name: a, values: [b]}]}
credentials:
  Probe:
    - basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}
    - bearerTokenSecret: {name: credentials, key: token}
    - authorization: {credentials: {name: credentials, key: token}}
    - oauth2: {clientId: {secret: {name: credentials, key: id}}, clientSecret: {name: credentials, key: secret}, tokenUrl: 'https://example.com'}
    - tlsConfig: {ca: {secret: {name: credentials, key: ca}}}
    - tlsConfig: {}
    - authorization: {credentials: {name: credentials, key: missing}}
probers that cannot be:
  Probe: [{prober: {url: 'http://prober:9115'}}, {prober: {url: 'prober:http'}}, {prober: {url: prober}}, {prober: {url: 10.0.0.1:80}}]
prober of the enforced namespace:
  Prometheus: {enforcedNamespaceLabel: tenant}
  Probe:
    - targets: {staticConfig: {static: [a], relabelingConfigs: [{sourceLabels: [a], targetLabel: tenant}]}}
    - targets: {ingress: {selector: {}}}
shards:
  Prometheus: {shards: 3}
  Probe: {}
http settings:
  versions: [v2.25.0, v2.26.0, v2.35.0, v3.16.0]
  Probe: {followRedirects: false, enableHttp2: false, prober: {url: prober, scheme: HTTPS}}
label names in utf8:
  versions: [v2.55.0, v3.16.0]
  Probe: [{targets: {staticConfig: {static: [a], labels: {a.b: c}}}}, {}]
