# How our StatefulSets differ from those of prometheus-operator, and why. Each pattern is a regular expression for a
# line `<fact>: <theirs> -> <ours>`, in which `-` stands for an absent value.
notCompared:
  Prometheus-colliding-names: Its CRD rejects duplicates, and it gives two Secrets the same volume name.
  Prometheus-names-as-long-as-the-kubernetes-api-allow: The API server rejects its volume names and mounts.
  Prometheus-local-tls: With clientCAFile, it generates a volume that the API server rejects.
  ThanosRuler-local-tls: The same.

differences:
  - why: Pods run as a non-root user unless the spec has a securityContext.
    match: ['pod\.securityContext\.\S+: - -> .*']
  - why: The operator finds its pods by this label, and restarts a ruler when a file that it reads at startup changes.
    match: ['metadata\.(labels\.triad\.dev/kind|annotations\.triad\.dev/read-at-start): - -> .*']
  - why: A ruler's selector omits the labels of podMetadata, so that changing them does not recreate the StatefulSet.
    match: ['spec\.selector\.matchLabels\.team: a -> -']
  - why: The oracle is built without a version, which it uses as the reloader's tag.
    match: ['\S+-reloader image: \S+:v\S* -> \S+:v0\.\d+\.\d+']
  - why: The reloader has room for a large configuration, and retries and polls more often.
    match:
      - '\S+-reloader resources\.limits\.(cpu: 10m -> -|memory: 50Mi -> 1Gi)'
      - 'config-reloader --(retry-interval: - -> 1s|watch-interval: - -> 10s)'
  - why: The init container runs once, so it needs no port, no watch on the configuration and no log settings.
    match:
      - 'init-config-reloader (port reloader-init|--log-level|--log-format): \S+ -> -'
      - 'init-config-reloader --watched-dir: /etc/prometheus/config.* -> (-|\S+-rulefiles-0)'
  - why: The address is the same. A ruler has no shards.
    match:
      - 'config-reloader --listen-address: localhost:8080 -> 127\.0\.0\.1:8080'
      - 'config-reloader env SHARD: -1 -> -'
  - why: Only rule ConfigMaps that exist are mounted. Kubernetes mounts a ConfigMap read-only in any case.
    match:
      - '\S+ mount /etc/\w+/rules/\S+: \S+ -> (-|\S+,configMap)'
      - 'config-reloader --watched-dir: /etc/prometheus/config \S+-0 \S+-1 \S+-2 -> /etc/prometheus/config( \S+-0)?'
  - why: The web configuration and its certificates are one projected volume, which exists only if it has settings.
    match:
      - '\S+ mount /etc/\w+/web_config/\S+: \S+ -> -'
      - '\S+ mount /etc/\w+/web_config: - -> web-config,projected,readOnly'
      - '(prometheus --web\.config\.file|thanos-ruler --http\.config|config-reloader --web-config-file): \S+ -> -'
  - why: The sidecar gets its client settings as a flag instead of a Secret, and only for HTTPS.
    match:
      - 'thanos-sidecar (--prometheus\.http-client-file|mount /etc/thanos/config): \S+ -> -'
      - 'thanos-sidecar --prometheus\.http-client: - -> .*insecure_skip_verify.*'
  - why: A ruler has its TLS files where its remote write configuration expects them, and mounts no empty file.
    match:
      - 'thanos-ruler mount /etc/thanos/(certs|config/remote-write-config): \S+ -> -'
      - 'thanos-ruler mount /etc/prometheus/certs: - -> tls-assets,projected,readOnly'
  - why: A ruler has a readiness probe, so that a rollout stops at the first pod that crashes.
    match: ['thanos-ruler readinessProbe\.\S+: - -> .*']
  - why: Startup is probed every 3 seconds, for as long in total.
    match: ['prometheus startupProbe\.(periodSeconds: \d+ -> 3|failureThreshold: (60 -> 300|2 -> 21))']
  - why: Probes on localhost need no shell, which distroless images lack, and use HTTPS if the server does.
    match: ['prometheus \w+Probe\.exec\.command: \["sh", .* -> \["(/bin/promtool|wget)", .*']
  - why: The route prefix is normalized, so that the server, its probes and the reloader agree on it.
    match:
      - 'prometheus --web\.route-prefix: (/inside/ -> /inside|a//b -> /a/b)'
      - 'prometheus \w+Probe\.httpGet\.path: a/b/(\S+) -> /a/b/\1'
  - why: The flags stay where the configuration file has the same setting, because older operators rely on them.
    match: ['prometheus --(storage\.tsdb\.retention\.(time|size)|log\.level): - -> \S+']
  - why: Remote write 2.0 keeps sending metadata, as the description of messageVersion says.
    match: ['prometheus feature metadata-wal-records: - -> set']
  - why: These settings are applied where prometheus-operator drops them.
    match:
      - 'prometheus env GOGC: - -> 50'
      - 'prometheus --web\.remote-write-receiver\.accepted-protobuf-messages: - -> \S+'
  - why: After a setting that is too new for the version, prometheus-operator drops supported ones too.
    match:
      - 'prometheus --log\.format: - -> json'
      - 'prometheus feature (exemplar-storage|memory-snapshot-on-shutdown|extra-scrape-metrics): - -> set'
  - why: Prometheus or Thanos does not start with these flags of prometheus-operator.
    match:
      - 'prometheus --web\.remote-write-receiver\.accepted-protobuf-messages: \S+,\S+ -> \S+ \S+'
      - 'prometheus --query\.lookback-delta: set -> -'
      - 'thanos-\w+ --\S+: 1y -> 31536000000ms'
      - 'thanos-ruler --query: (\S+) \1 -> \1'
      - 'thanos-ruler --label: cluster="a "b" .* -> cluster="a \\"b\\" .*'
