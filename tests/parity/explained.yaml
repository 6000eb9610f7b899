# Intentional differences from the configuration of prometheus-operator. docs/prometheus/differences.md lists each.
- case: 'scrape-config: static targets'
  prometheus: v2-30-0
  where: configuration.scrape_configs
  why: prometheus-operator leaves out every ScrapeConfig where the Prometheus is older than 2.40
- case: 'scrape-config: openstack'
  where: configuration.scrape_configs[0].openstack_sd_configs[0].availability
  why: Prometheus takes it in lower case only, and refuses the whole file otherwise
- case: 'scrape-class: named class'
  where: .authorization.credentials
  why: prometheus-operator loses the credentials of a class, unless a monitor refers to the same Secret
- case: 'remote: write with two credentials'
  where: configuration
  why: Prometheus refuses the file; we refuse the Prometheus, and the last good file stays
- case: 'rules: durations that say nothing'
  where: rules.
  why: Prometheus refuses a rule file with an empty duration
- case: 'rules: rules that cannot be'
  where: rules.
  why: Prometheus 3 takes any text as the name of a label or a series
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
  where: configuration.scrape_configs
  why: Prometheus asks its machine for the region, and refuses the whole file where that does not answer
- case: 'prometheus: tracing in short'
  prometheus: v2-30-0
  where: configuration.tracing
  why: Prometheus has this section since 2.34, and refuses the whole file before
