# The enum values that no other case uses.
of a prometheus:
  versions: [v2.55.0, v3.16.0]
  Prometheus:
    nameEscapingScheme: Underscores
    enforcedNamespaceLabel: tenant
    excludedFromEnforcement: [{group: monitoring.coreos.com, resource: scrapeconfigs, namespace: values-of-a-prometheus}]
    alerting: {alertmanagers: [{name: a, port: web, apiVersion: V1}, {name: b, port: web, apiVersion: v2}]}
  ScrapeConfig: {nameEscapingScheme: Values}
of monitors:
  PodMonitor:
    selectorMechanism: RelabelConfig
    scrapeProtocols: [OpenMetricsText0.0.1, OpenMetricsText1.0.0]
    podMetricsEndpoints:
      - {port: a, scheme: http}
      - port: b
        scheme: HTTP
        metricRelabelings:
          - {action: Replace, targetLabel: a}
          - {action: HashMod, targetLabel: a, modulus: 2}
          - {action: LabelDrop, regex: a}
          - {action: labelkeep, regex: a}
          - {action: LabelKeep, regex: a}
          - {action: lowercase, targetLabel: a}
          - {action: uppercase, targetLabel: a}
          - {action: Uppercase, targetLabel: a}
          - {action: keepequal, targetLabel: a}
          - {action: dropequal, targetLabel: a}
          - {action: DropEqual, targetLabel: a}
of discoveries:
  ScrapeConfig:
    - dnsSDConfigs: [{names: [a], type: AAAA, port: 1}]
    - dockerSwarmSDConfigs: [{host: 'http://a', role: Services}, {host: 'http://a', role: Nodes}]
    - hetznerSDConfigs: [{role: Robot}]
    - openstackSDConfigs: [{role: Instance, region: r, availability: Admin}, {role: Instance, region: r, availability: Internal}]
    - scalewaySDConfigs: [{accessKey: SCW00000000000000000, secretKey: {name: credentials, key: uuid}, projectID: 00000000-0000-0000-0000-000000000000, role: Instance}]
