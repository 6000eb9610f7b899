# Specs that together set every field that affects a pod. Secret `credentials` and ConfigMap `settings` exist, as do the
# Secrets and ConfigMaps in `secrets` and `configMaps`. Keys with a leading dot only hold anchors.
.tls: &tls
  cert: {configMap: {name: settings, key: cert}}
  keySecret: {name: credentials, key: key}
.webTls: &webTls
  <<: *tls
  client_ca: {secret: {name: credentials, key: ca}}
  clientAuthType: VerifyClientCertIfGiven
  minVersion: TLS12
  maxVersion: TLS13
  cipherSuites: [TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]
  preferServerCipherSuites: true
  curvePreferences: [X25519, CurveP256]
.http: &http
  http2: false
  headers:
    contentSecurityPolicy: default-src 'self'
    xFrameOptions: SameOrigin
    xContentTypeOptions: NoSniff
    xXSSProtection: "1"
    strictTransportSecurity: max-age=60
.tlsFiles: &tlsFiles {certFile: /files/cert, keyFile: /files/key, clientCAFile: /files/ca}
.grpcTls: &grpcTls
  certFile: /files/cert
  keyFile: /files/key
  caFile: /files/ca
  minVersion: TLS12
  cipherSuites: [TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]
  curves: [X25519, CurveP256]
.files: &files
  volumes:
    - {name: files, projected: {sources: [{secret: {name: credentials}}, {secret: {name: thanos}}]}}
  volumeMounts: &fileMounts [{name: files, mountPath: /files}]
.claim: &claim {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
.scheduling: &scheduling
  replicas: 2
  imagePullPolicy: Always
  imagePullSecrets: [{name: registry}]
  serviceAccountName: default
  serviceName: custom
  podMetadata: {name: ignored, labels: {team: a}, annotations: {note: "yes"}}
  podManagementPolicy: OrderedReady
  updateStrategy: {type: OnDelete}
  schedulerName: custom
  nodeSelector: {disk: ssd}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: Exists}]}]
  tolerations: [{key: pool, operator: Exists}]
  topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
  priorityClassName: system-cluster-critical
  securityContext: {runAsUser: 65532, fsGroup: 65532}
  hostUsers: true
  hostAliases: [{ip: 10.0.0.3, hostnames: [store]}]
  dnsPolicy: None
  dnsConfig: {nameservers: [127.0.0.1], searches: [example.com], options: [{name: ndots, value: "1"}]}
  enableServiceLinks: false
  terminationGracePeriodSeconds: 0
  minReadySeconds: 5
  resources: {requests: {memory: 100Mi}, limits: {memory: 1Gi}}
  containers: [{name: config-reloader, env: [{name: TEAM, value: a}]}]
.server: &server
  walCompression: false
  enableRemoteWriteReceiver: true
  remoteWriteReceiverMessageVersions: [V1.0, V2.0]
  enableFeatures: [memory-snapshot-on-shutdown, exemplar-storage]
  additionalArgs: [{name: web.read-timeout, value: 1m}]
  externalUrl: https://example.com/outside
  routePrefix: /inside/
  portName: http-web
  logLevel: debug
  logFormat: json
  web: {pageTitle: A title, maxConnections: 100}
  maximumStartupDurationSeconds: 61
  scrapeFailureLogFile: failures.log
  runtime: {goGC: 50}
  extraScrapeMetrics: true
  scrapeNativeHistograms: true
  remoteWrite: [{url: "http://127.0.0.1:1/write", messageVersion: V2.0}]

Prometheus:
  defaults: {ruleSelector: {}}
  flags:
    <<: *server
    retention: 1y
    retentionSize: 1.5GiB
    retentionPercentage: 80
    disableCompaction: true
    allowOverlappingBlocks: true
    enableAdminAPI: true
    queryLogFile: queries.log
    query: {lookbackDelta: 1m, maxConcurrency: 2, maxSamples: 1000, timeout: 1m}
    rules: {alert: {forOutageTolerance: 2h, forGracePeriod: 5m, resendDelay: 30s}}
    tsdb: {outOfOrderTimeWindow: 1h, staleSeriesCompactionThreshold: "0.5", chunkEncoding: {floats: Xor2}}
    exemplars: {maxSize: 100}
  zeros:
    retention: "0"
    retentionSize: "0"
    walCompression: true
    enableOTLPReceiver: true
    remoteWriteReceiverMessageVersions: [V2.0]
    routePrefix: a//b
    queryLogFile: /dev/stdout
    query: {lookbackDelta: "", maxSamples: 0, timeout: "0"}
    rules: {alert: {forOutageTolerance: "0", forGracePeriod: "", resendDelay: ""}}
    web: {pageTitle: ""}
    storage: {emptyDir: {sizeLimit: 1Gi}, disableMountSubPath: true}
  scheduling:
    <<: *scheduling
    topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, additionalLabelSelectors: OnShard}
    automountServiceAccountToken: false
    initContainers: [{name: init-config-reloader, env: [{name: TEAM, value: a}]}]
    storage: {volumeClaimTemplate: *claim}
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
    shards: 3
    shardingStrategy: {mode: Topology, topology: {values: [east, west], externalLabelName: az}}
    shardRetentionPolicy: {whenScaled: Retain, retain: {retentionPeriod: 3d}}
  host-network:
    hostNetwork: true
    reloadStrategy: ProcessSignal
    updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 50%}}
    storage: {ephemeral: {volumeClaimTemplate: *claim}}
    retentionSize: 1GB
  names-as-long-as-the-kubernetes-api-allow:
    ruleSelector: {}
    queryLogFile: queries.log
    volumes: [{name: logs, emptyDir: {}}]
    volumeMounts: [{name: logs, mountPath: /var/log/prometheus}]
    secrets: [tls.example.com, &long a-very-long-name-that-leaves-no-room-in-the-name-of-a-volume-at-all]
    configMaps: [ca.example.com, *long]
  colliding-names:
    secrets: [a.b, a-b, a.b, *long, a-very-long-name-that-leaves-no-room-in-the-name-of-a-volume-either]
    configMaps: [a.b, a-b, a-b]
    enableFeatures: [exemplar-storage, exemplar-storage]
    additionalArgs: [{name: enable-feature, value: memory-snapshot-on-shutdown}]
    queryLogFile: /var/log/prometheus/queries.log
    scrapeFailureLogFile: /tmp/failures.log
  tls:
    web: {tlsConfig: *webTls, httpConfig: *http}
  local:
    listenLocal: true
    routePrefix: /inside
  local-tls:
    <<: *files
    listenLocal: true
    routePrefix: /inside
    web: {tlsConfig: {<<: *tlsFiles, clientAuthType: VerifyClientCertIfGiven}}
  sidecar:
    web: {tlsConfig: *tls}
    routePrefix: /inside
    thanos: {grpcListenLocal: true, httpListenLocal: true, resources: {limits: {memory: 1Gi}}}
  sidecar-uploads:
    <<: *files
    tsdb: {outOfOrderTimeWindow: 1h}
    thanos:
      objectStorageConfig: {name: thanos, key: bucket}
      tracingConfig: {name: thanos, key: tracing}
      grpcServerTlsConfig: *grpcTls
      volumeMounts: *fileMounts
      logLevel: debug
      logFormat: json
      minTime: -2w
      readyTimeout: 1y
      getConfigInterval: 1d
      getConfigTimeout: 10s
      additionalArgs: [{name: hash-func, value: SHA256}]
  sidecar-files:
    <<: *files
    disableCompaction: true
    thanos:
      listenLocal: true
      blockSize: 1h
      minTime: "2026-01-31T12:00:00Z"
      objectStorageConfigFile: /files/bucket
      tracingConfigFile: /files/tracing
      volumeMounts: *fileMounts

PrometheusAgent:
  flags: {<<: *server, mode: StatefulSet}
  scheduling:
    <<: *scheduling
    shards: 2
    shardingStrategy: {mode: Topology, topology: {values: [east, west]}}
    storage: {volumeClaimTemplate: *claim}
    listenLocal: true
    web: {tlsConfig: *tls}

ThanosRuler:
  flags:
    <<: *files
    ruleSelector: {}
    queryEndpoints: ["127.0.0.1:1"]
    alertmanagersUrl: ["http://127.0.0.1:2"]
    evaluationInterval: 1m
    retention: 1w
    resendDelay: 30s
    ruleOutageTolerance: 1y
    ruleQueryOffset: 1m
    ruleGracePeriod: 1w1d
    ruleConcurrentEval: 2
    labels: {cluster: 'a "b" \ $(POD_NAME)', region: east}
    alertDropLabels: [region]
    alertQueryUrl: https://example.com/query
    externalPrefix: /outside
    routePrefix: /inside/
    portName: http-web
    logLevel: debug
    logFormat: json
    enableFeatures: [promql-experimental-functions, promql-duration-expr]
    additionalArgs: [{name: query.http-method, value: GET}]
    objectStorageConfigFile: /files/bucket
    tracingConfigFile: /files/tracing
    alertRelabelConfigFile: /files/relabel
    grpcServerTlsConfig: *grpcTls
    web: {tlsConfig: *webTls, httpConfig: *http}
    storage: {emptyDir: {}, disableMountSubPath: true}
  local-tls:
    <<: *files
    queryEndpoints: ["127.0.0.1:1"]
    listenLocal: true
    web: {tlsConfig: {<<: *tlsFiles, clientAuthType: VerifyClientCertIfGiven}}
  secrets:
    queryConfig: {name: thanos, key: query}
    alertmanagersConfig: {name: thanos, key: alertmanagers}
    objectStorageConfig: {name: thanos, key: bucket}
    tracingConfig: {name: thanos, key: tracing}
    alertRelabelConfigs: {name: thanos, key: relabel}
    listenLocal: true
    storage: {ephemeral: {volumeClaimTemplate: *claim}}
  scheduling:
    <<: *scheduling
    queryEndpoints: ["127.0.0.1:1", "127.0.0.1:1"]
    initContainers: []
    remoteWrite: [{url: "http://127.0.0.1:1/write"}]
    storage: {volumeClaimTemplate: *claim}
    web: {tlsConfig: *tls}
