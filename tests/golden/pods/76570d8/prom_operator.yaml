# Frozen inputs by case. prom_operator.jsonl is what this release planned for them.
prometheus:
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata: {name: main}
  spec:
    enableAdminAPI: true
    schedulerName: custom
    retentionPercentage: 80
    extraScrapeMetrics: true
    scrapeNativeHistograms: true
    tsdb: {staleSeriesCompactionThreshold: '0.5', chunkEncoding: {floats: Xor2}}
    thanos:
      grpcServerTlsConfig: {certFile: /cert, keyFile: /key, cipherSuites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256], curves: [X25519]}
    storage:
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 50Gi}
- apiVersion: data.triad.dev/v1
  kind: PrometheusSnapshot
  metadata: {name: nightly}
  spec:
    prometheusName: main
    schedule: '@daily'
    timeZone: Europe/Berlin
    jobs: {activeDeadlineSeconds: 1800}
    destination:
      bucket: backups
      encryption: {algorithm: AES256}
      webIdentity: {roleArn: 'arn:aws:iam::111122223333:role/backups'}
agent:
- apiVersion: monitoring.coreos.com/v1alpha1
  kind: PrometheusAgent
  metadata: {name: edge}
  spec:
    shardingStrategy: {mode: Topology, topology: {values: [east]}}
    remoteWrite:
    - url: https://metrics.example.com/write
alertmanager:
- apiVersion: monitoring.coreos.com/v1
  kind: Alertmanager
  metadata: {name: main}
  spec:
    replicas: 2
    clusterPeerName: peer
    hostNetwork: true
    podManagementPolicy: OrderedReady
    schedulerName: custom
    updateStrategy: {type: OnDelete}
thanos-ruler:
- apiVersion: monitoring.coreos.com/v1
  kind: ThanosRuler
  metadata: {name: main}
  spec:
    queryEndpoints: ['query.example.com:10902']
    podManagementPolicy: OrderedReady
    schedulerName: custom
    updateStrategy: {type: OnDelete}
