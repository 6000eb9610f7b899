# Intentional differences from the configuration of prometheus-operator. docs/reference/prometheus-differences.md lists each.
- case: 'scrape-config: static targets'
  prometheus: v2-30-0
  where: configuration.scrape_configs
  why: prometheus-operator leaves out every ScrapeConfig where the Prometheus is older than 2.40
- case: 'scrape-class: named class'
  where: .authorization.credentials
  why: prometheus-operator loses the credentials of a class, unless a monitor refers to the same Secret
- case: 'remote: write with two credentials'
  where: configuration
  why: Prometheus refuses the file; we refuse the Prometheus, and the last good file stays
- case: 'rules: durations that say nothing'
  where: rules.
  why: Prometheus refuses a rule file with an empty duration
- case: 'scrape-config: dns records that are too new'
  where: configuration.scrape_configs
  why: prometheus-operator asks for SRV records instead
- case: 'scrape-class: secrets of a class for monitors elsewhere'
  where: .tls_config.ca_file
  why: prometheus-operator names a file that is not there, for it looks for the Secret beside the monitor
- case: 'enforced: namespace label of a scrape config without relabelings'
  where: configuration.scrape_configs[0].relabel_configs
  why: without the label on the target, its series `up` could claim another namespace
- case: 'scrape-config: ec2 without a region'
  prometheus: v3-13-0
  where: configuration.scrape_configs
  why: Prometheus asks its machine for the region, and refuses the whole file where that does not answer
- case: 'prometheus: tracing in short'
  prometheus: v2-30-0
  where: configuration.tracing
  why: Prometheus has this section since 2.34, and refuses the whole file before
- case: 'agent: newer sections'
  where: configuration.storage.tsdb
  why: prometheus-operator writes one storage section for each setting, and Prometheus rejects the duplicate key
- case: 'sharding: empty list of zones'
  where: configuration.global.external_labels.zone
  why: the pods do not have the variable in the label, so the config reloader fails
- case: 'sharding: zone label that cannot be'
  prometheus: v2-55-0
  where: configuration
  why: &label Prometheus rejects the label name, and with it the file
- case: 'prometheus: external labels in utf8'
  prometheus: v2-55-0
  where: configuration
  why: *label
- case: 'prometheus: external labels in utf8 with legacy names'
  where: configuration
  why: *label
- case: 'service-monitor: label names in utf8'
  prometheus: v2-55-0
  where: configuration.scrape_configs
  why: *label
- case: 'service-monitor: label names in utf8'
  prometheus: v3-0-0
  where: configuration.scrape_configs
  why: *label
- case: 'service-monitor: label names in utf8 with legacy names'
  where: configuration.scrape_configs
  why: *label
- case: 'scrape-config: label names in utf8 by job'
  where: configuration.scrape_configs
  why: *label
- case: 'scrape-config: label names in utf8 with legacy names'
  where: configuration.scrape_configs
  why: *label
- case: 'prometheus: otlp without translation and with legacy names'
  where: configuration
  why: Prometheus rejects the file
- case: 'remote: write with backoffs in the wrong order'
  prometheus: v3-12-0
  where: configuration
  why: Prometheus rejects the file
- case: 'scrape-config: legacy names'
  prometheus: v3-5-0
  where: metric_name_escaping_scheme
  why: Prometheus rejects the file without it
- case: 'http-client: authorization without credentials'
  where: configuration.scrape_configs
  why: &worked >-
    this works with Prometheus, prometheus-operator 0.85 and triad 0.1.0, so rejecting it would stop scrapes at a
    handover or an upgrade
- case: 'scrape-config: docker'
  prometheus: v2-54-0
  where: configuration.scrape_configs
  why: *worked
- case: 'scrape-config: hetzner'
  prometheus: v3-4-0
  where: configuration.scrape_configs
  why: *worked
- case: 'prometheus: tracing above one'
  where: configuration
  why: *worked
- case: 'remote: write with an assumed role'
  prometheus: v2-54-0
  where: .sigv4.use_fips_sts_endpoint
  why: &fips Prometheus has this field since 3.1, and rejects the file before
- case: 'alerting: assumed role'
  prometheus: v2-54-0
  where: .sigv4.use_fips_sts_endpoint
  why: *fips
