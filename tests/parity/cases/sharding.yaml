# How targets are distributed across shards.
by address:
  Prometheus: {shards: 2, shardingStrategy: {mode: Address}}
  ServiceMonitor: {}
by zone before node metadata:
  versions: [v2.34.0, v2.35.0, v2.37.0]
  Prometheus: {shardingStrategy: {mode: Topology, topology: {values: [a]}}}
  ServiceMonitor: {}
  PodMonitor: {}
by zone:
  Prometheus:
    shards: 4
    shardingStrategy: {mode: Topology, topology: {values: [a, b]}}
    additionalScrapeConfigs: {name: more, key: scrape}
    alerting: {alertmanagers: [{name: main, port: web}]}
  ServiceMonitor: [{}, {serviceDiscoveryRole: EndpointSlice, attachMetadata: {node: false}}]
  PodMonitor: {}
  Probe: [{}, {targets: {ingress: {selector: {}}}}]
  ScrapeConfig:
    - {kubernetesSDConfigs: [{role: Pod}]}
    - {relabelings: [{action: hashmod, sourceLabels: [a], modulus: 2, targetLabel: b}]}
  objects: &more
    - {apiVersion: v1, kind: Secret, metadata: {name: more}, stringData: {scrape: '[{job_name: one}]'}}
agents by zone:
  PrometheusAgent: {shards: 2, shardingStrategy: {mode: Topology, topology: {values: [a, b], externalLabelName: site}}}
  PodMonitor: {}
zones of unequal size:
  Prometheus: {shards: 5, shardingStrategy: {mode: Topology, topology: {values: [a, b], externalLabelName: ''}}}
  PodMonitor: {}
one shard in one zone:
  Prometheus:
    externalLabels: {zone: mine}
    shardingStrategy: {mode: Topology, topology: {values: [a]}}
    additionalScrapeConfigs: {name: more, key: scrape}
  PodMonitor: {}
  ScrapeConfig: {}
  objects: *more
no zones:
  Prometheus: {shards: 2, shardingStrategy: {mode: Topology}}
  PodMonitor: {}
empty list of zones:
  Prometheus: {shards: 2, shardingStrategy: {mode: Topology, topology: {values: []}}}
  PodMonitor: {}
zone label that cannot be:
  versions: [v2.55.0, v3.16.0]
  Prometheus: {shardingStrategy: {mode: Topology, topology: {values: [a], externalLabelName: a.b}}}
zone label with the name of another:
  Prometheus: {shardingStrategy: {mode: Topology, topology: {values: [a], externalLabelName: prometheus}}}
