# Frozen inputs by case. prom_operator.jsonl is what this release planned for them.
agent:
- apiVersion: monitoring.coreos.com/v1alpha1
  kind: PrometheusAgent
  metadata: {name: prometheus-agent, namespace: monitoring}
  spec:
    replicas: 2
    serviceAccountName: prometheus-agent
    serviceMonitorSelector:
      matchLabels: {team: frontend}
    remoteWrite:
    - {url: 'http://prometheus.central:9090/api/v1/write'}
    storage:
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 10Gi}
- apiVersion: monitoring.coreos.com/v1
  kind: ServiceMonitor
  metadata:
    name: frontend
    namespace: monitoring
    labels: {team: frontend}
  spec:
    selector:
      matchLabels: {app: frontend}
    endpoints:
    - {port: web}
alertmanager:
- apiVersion: monitoring.coreos.com/v1
  kind: Alertmanager
  metadata: {name: main, namespace: monitoring, creationTimestamp: null, annotations: null}
  spec:
    replicas: 3
    alertmanagerConfigSelector:
      matchLabels: {alertmanagerConfig: team}
- apiVersion: monitoring.coreos.com/v1alpha1
  kind: AlertmanagerConfig
  metadata:
    name: team
    namespace: monitoring
    labels: {alertmanagerConfig: team}
  spec:
    route:
      receiver: chat
      groupBy: [alertname]
      routes:
      - receiver: pager
        matchers:
        - {name: severity, matchType: '=', value: critical}
        muteTimeIntervals: [evening]
    receivers:
    - name: chat
      slackConfigs:
      - channel: '#alerts'
        apiURL: {name: chat, key: url}
      - {channel: '#all'}
    - name: pager
      pagerdutyConfigs:
      - routingKey: {name: chat, key: pager}
    muteTimeIntervals:
    - name: evening
      timeIntervals:
      - times:
        - {startTime: '17:00', endTime: '24:00'}
- apiVersion: v1
  kind: Secret
  metadata: {creationTimestamp: null, name: chat, namespace: monitoring}
  stringData: {url: 'https://chat.example.com/hooks/1', pager: key}
- apiVersion: monitoring.coreos.com/v1beta1
  kind: AlertmanagerConfig
  metadata:
    name: newer
    namespace: monitoring
    labels: {alertmanagerConfig: team}
  spec:
    route:
      receiver: hook
      activeTimeIntervals: [noon]
    receivers:
    - name: hook
      webhookConfigs:
      - urlSecret: {name: chat, key: url}
    timeIntervals:
    - name: noon
      timeIntervals:
      - times:
        - {startTime: '12:00', endTime: '13:00'}
first-years:
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata:
    name: k8s
    namespace: monitoring
    labels: {prometheus: k8s}
  spec:
    baseImage: quay.io/prometheus/prometheus
    tag: v2.5.0
    version: v2.5.0
    replicas: 2
    retention: 168h
    serviceAccountName: prometheus-k8s
    serviceMonitorSelector: {}
    serviceMonitorNamespaceSelector: {}
    ruleSelector:
      matchLabels: {role: alert-rules, prometheus: k8s}
    routePrefix: /prometheus
    externalUrl: https://monitoring.example.com/prometheus
    storage:
      volumeClaimTemplate:
        spec:
          storageClassName: fast
          resources:
            requests: {storage: 50Gi}
    alerting:
      alertmanagers:
      - {namespace: monitoring, name: alertmanager-main, port: web}
    secrets: [etcd-certs]
    configMaps: [extra]
- apiVersion: monitoring.coreos.com/v1
  kind: ServiceMonitor
  metadata: {name: etcd, namespace: monitoring}
  spec:
    jobLabel: k8s-app
    endpoints:
    - port: metrics
      interval: 30s
      scheme: https
      tlsConfig: {caFile: /etc/prometheus/secrets/etcd-certs/ca.crt, certFile: /etc/prometheus/secrets/etcd-certs/client.crt,
        keyFile: /etc/prometheus/secrets/etcd-certs/client.key, insecureSkipVerify: true}
    selector:
      matchLabels: {k8s-app: etcd}
    namespaceSelector:
      matchNames: [kube-system]
getting-started:
- apiVersion: monitoring.coreos.com/v1
  kind: ServiceMonitor
  metadata:
    name: example-app
    labels: {team: frontend}
  spec:
    selector:
      matchLabels: {app: example-app}
    endpoints:
    - {port: web}
- apiVersion: monitoring.coreos.com/v1
  kind: PodMonitor
  metadata:
    name: example-app
    labels: {team: frontend}
  spec:
    selector:
      matchLabels: {app: example-app}
    podMetricsEndpoints:
    - {port: web}
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata: {name: prometheus}
  spec:
    serviceAccountName: prometheus
    serviceMonitorSelector:
      matchLabels: {team: frontend}
    podMonitorSelector:
      matchLabels: {team: frontend}
    resources:
      requests: {memory: 400Mi}
    enableAdminAPI: false
helm-chart:
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata:
    name: monitoring-kube-prometheus-prometheus
    namespace: monitoring
    labels: {app: kube-prometheus-stack-prometheus, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/instance: monitoring,
      release: monitoring}
  spec:
    automountServiceAccountToken: true
    image: quay.io/prometheus/prometheus:v3.5.0
    version: v3.5.0
    externalUrl: http://monitoring-kube-prometheus-prometheus.monitoring:9090
    paused: false
    replicas: 1
    shards: 1
    logLevel: info
    logFormat: logfmt
    listenLocal: false
    enableAdminAPI: false
    retention: 10d
    tsdb: {outOfOrderTimeWindow: 0s}
    walCompression: true
    routePrefix: /
    serviceAccountName: monitoring-kube-prometheus-prometheus
    serviceMonitorSelector:
      matchLabels: {release: monitoring}
    serviceMonitorNamespaceSelector: {}
    podMonitorSelector:
      matchLabels: {release: monitoring}
    podMonitorNamespaceSelector: {}
    ruleSelector:
      matchLabels: {release: monitoring}
    ruleNamespaceSelector: {}
    scrapeConfigSelector:
      matchLabels: {release: monitoring}
    scrapeConfigNamespaceSelector: {}
    probeSelector:
      matchLabels: {release: monitoring}
    probeNamespaceSelector: {}
    securityContext:
      fsGroup: 2000
      runAsGroup: 2000
      runAsNonRoot: true
      runAsUser: 1000
      seccompProfile: {type: RuntimeDefault}
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values: [prometheus]
    tolerations:
    - {key: monitoring, operator: Exists, effect: NoSchedule}
    hostNetwork: false
    scrapeInterval: 30s
    scrapeTimeout: 10s
    evaluationInterval: 30s
    scrapeConfigs: null
    additionalScrapeConfigs: {name: monitoring-kube-prometheus-prometheus-scrape-confg, key: additional-scrape-configs.yaml}
    remoteWrite:
    - url: https://mimir.example.com/api/v1/push
      name: mimir
      basicAuth:
        username: {name: mimir, key: username}
        password: {name: mimir, key: password}
      queueConfig: {capacity: 10000, maxShards: 30, maxSamplesPerSend: 2000}
      writeRelabelConfigs:
      - sourceLabels: [__name__]
        regex: go_.*
        action: drop
    excludedFromEnforcement:
    - {group: monitoring.coreos.com, resource: servicemonitors, namespace: monitoring}
    enforcedNamespaceLabel: tenant
    enforcedSampleLimit: 50000
    thanos:
      objectStorageConfig:
        existingSecret: {name: thanos, key: objstore.yml}
    containers:
    - name: config-reloader
      resources:
        requests: {cpu: 100m}
    - name: oauth2-proxy
      image: quay.io/oauth2-proxy/oauth2-proxy:v7.6.0
      args: ['--upstream=http://localhost:9090']
    volumes:
    - name: extra
      emptyDir: {}
    volumeMounts:
    - {name: extra, mountPath: /extra}
    web: {pageTitle: Monitoring, maxConnections: 100}
kube-prometheus:
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata:
    labels: {app.kubernetes.io/component: prometheus, app.kubernetes.io/instance: k8s, app.kubernetes.io/name: prometheus,
      app.kubernetes.io/part-of: kube-prometheus, app.kubernetes.io/version: 3.5.0}
    name: k8s
    namespace: monitoring
  spec:
    alerting:
      alertmanagers:
      - {apiVersion: v2, name: alertmanager-main, namespace: monitoring, port: web}
    enableFeatures: []
    externalLabels: {}
    image: quay.io/prometheus/prometheus:v3.5.0
    nodeSelector: {kubernetes.io/os: linux}
    podMetadata:
      labels: {app.kubernetes.io/component: prometheus, app.kubernetes.io/part-of: kube-prometheus}
    podMonitorNamespaceSelector: {}
    podMonitorSelector: {}
    probeNamespaceSelector: {}
    probeSelector: {}
    replicas: 2
    resources:
      requests: {memory: 400Mi}
    ruleNamespaceSelector: {}
    ruleSelector: {}
    scrapeConfigNamespaceSelector: {}
    scrapeConfigSelector: {}
    securityContext: {fsGroup: 2000, runAsNonRoot: true, runAsUser: 1000}
    serviceAccountName: prometheus-k8s
    serviceMonitorNamespaceSelector: {}
    serviceMonitorSelector: {}
    version: 3.5.0
- apiVersion: monitoring.coreos.com/v1
  kind: ServiceMonitor
  metadata:
    name: kubelet
    namespace: monitoring
    labels: {app.kubernetes.io/name: kubelet}
  spec:
    attachMetadata: {node: false}
    endpoints:
    - bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
      honorLabels: true
      interval: 30s
      metricRelabelings:
      - action: drop
        regex: kubelet_(pod_worker_latency_microseconds|cgroup_manager_latency_microseconds)
        sourceLabels: [__name__]
      port: https-metrics
      relabelings:
      - action: replace
        sourceLabels: [__metrics_path__]
        targetLabel: metrics_path
      scheme: https
      tlsConfig: {insecureSkipVerify: true}
    - bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
      honorLabels: true
      honorTimestamps: false
      interval: 30s
      path: /metrics/cadvisor
      port: https-metrics
      scheme: https
      tlsConfig: {insecureSkipVerify: true}
      trackTimestampsStaleness: true
    jobLabel: app.kubernetes.io/name
    namespaceSelector:
      matchNames: [kube-system]
    selector:
      matchLabels: {app.kubernetes.io/name: kubelet}
- apiVersion: monitoring.coreos.com/v1
  kind: PrometheusRule
  metadata:
    name: prometheus-k8s-prometheus-rules
    namespace: monitoring
    labels: {prometheus: k8s, role: alert-rules}
  spec:
    groups:
    - name: prometheus
      rules:
      - alert: PrometheusBadConfig
        annotations: {description: 'Prometheus {{$labels.namespace}}/{{$labels.pod}} has failed to reload its configuration.',
          summary: Failed Prometheus configuration reload.}
        expr: '# Without max_over_time, failed scrapes could create false negatives.

          max_over_time(prometheus_config_last_reload_successful{job="prometheus-k8s",namespace="monitoring"}[5m]) == 0

          '
        for: 10m
        labels: {severity: critical}
      - alert: PrometheusErrorSendingAlertsToSomeAlertmanagers
        annotations: {description: '{{ printf "%.1f" $value }}% errors while sending alerts to {{$labels.alertmanager}}.'}
        expr: "(\n  rate(prometheus_notifications_errors_total{job=\"prometheus-k8s\"}[5m])\n/\n  rate(prometheus_notifications_sent_total{job=\"\
          prometheus-k8s\"}[5m])\n)\n* 100\n> 1\n"
        for: 15m
    - name: node-exporter.rules
      interval: 1m
      rules:
      - {expr: "count without (cpu, mode) (\n  node_cpu_seconds_total{job=\"node-exporter\",mode=\"idle\"}\n)\n", record: 'instance:node_num_cpu:sum'}
      - {expr: 1, record: 'always:one'}
shards:
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata: {name: sharded}
  spec:
    shards: 3
    replicas: 2
    serviceMonitorSelector: {}
    retentionSize: 20GB
    storage:
      emptyDir: {sizeLimit: 25Gi}
    topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels: {prometheus: sharded}
- apiVersion: monitoring.coreos.com/v1
  kind: ServiceMonitor
  metadata: {name: secured}
  spec:
    selector:
      matchExpressions:
      - key: app
        operator: In
        values: [a, b]
      - {key: legacy, operator: DoesNotExist}
    endpoints:
    - targetPort: 8443
      scheme: https
      authorization:
        credentials: {name: token, key: token}
      tlsConfig:
        ca:
          configMap: {name: ca, key: ca.crt}
        cert:
          secret: {name: client, key: tls.crt}
        keySecret: {name: client, key: tls.key}
        serverName: a.example.com
    - targetPort: metrics
      oauth2:
        clientId:
          secret: {name: oauth, key: id}
        clientSecret: {name: oauth, key: secret}
        tokenUrl: https://login.example.com/token
        scopes: [metrics]
      params:
        match[]: ['{__name__=~"job:.*"}']
thanos-ruler:
- apiVersion: monitoring.coreos.com/v1
  kind: ThanosRuler
  metadata:
    name: thanos-ruler-demo
    namespace: monitoring
    labels: {example: thanos-ruler}
  spec:
    image: quay.io/thanos/thanos
    ruleSelector:
      matchLabels: {role: my-thanos-rules}
    queryEndpoints: [dnssrv+_http._tcp.my-thanos-querier.monitoring.svc.cluster.local]
- apiVersion: monitoring.coreos.com/v1
  kind: PrometheusRule
  metadata:
    name: prometheus-example-rules
    namespace: monitoring
    labels: {role: my-thanos-rules}
  spec:
    groups:
    - name: example.rules
      rules:
      - {alert: ExampleAlert, expr: vector(1)}
nightly:
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata: {name: example, namespace: monitoring}
  spec:
    enableAdminAPI: true
    storage:
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 50Gi}
- apiVersion: data.triad.dev/v1
  kind: PrometheusSnapshot
  metadata: {name: nightly, namespace: monitoring}
  spec:
    prometheusName: example
    schedule: '@daily'
    suspend: false
    retention: {count: 7, maxAge: 240h}
    destination: {bucket: backups, prefix: monitoring/example, endpoint: 'https://s3.example.org', region: eu-central-1, pathStyle: true,
      secretName: s3-keys}
look-back:
- apiVersion: data.triad.dev/v1
  kind: PrometheusRestore
  metadata: {name: look-back, namespace: monitoring}
  spec:
    prometheusName: look-back
    source:
      before: '2026-01-31T00:00:00Z'
      destination: {bucket: backups, prefix: monitoring/example}
    template:
      replicas: 2
      retention: 10y
      storage:
        volumeClaimTemplate:
          spec:
            resources:
              requests: {storage: 50Gi}
tls-and-thanos:
- apiVersion: v1
  kind: Secret
  metadata: {name: web}
  stringData: {tls.crt: C, tls.key: K, s3: 'type: S3'}
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata: {name: a}
  spec:
    web:
      tlsConfig:
        cert:
          secret: {name: web, key: tls.crt}
        keySecret: {name: web, key: tls.key}
    thanos:
      objectStorageConfig: {name: web, key: s3}
- apiVersion: monitoring.coreos.com/v1
  kind: Alertmanager
  metadata: {name: a}
  spec:
    web:
      tlsConfig:
        cert:
          secret: {name: web, key: tls.crt}
        keySecret: {name: web, key: tls.key}
    replicas: 2
    clusterTLS:
      server:
        cert:
          secret: {name: web, key: tls.crt}
        keySecret: {name: web, key: tls.key}
      client:
        cert:
          secret: {name: web, key: tls.crt}
        keySecret: {name: web, key: tls.key}
        serverName: a
- apiVersion: monitoring.coreos.com/v1
  kind: ThanosRuler
  metadata: {name: a}
  spec:
    web:
      tlsConfig:
        cert:
          secret: {name: web, key: tls.crt}
        keySecret: {name: web, key: tls.key}
    queryEndpoints: ['q:1']
    objectStorageConfig: {name: web, key: s3}
    remoteWrite:
    - {url: 'http://receive.example/write'}
