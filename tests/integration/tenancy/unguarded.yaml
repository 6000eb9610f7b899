# Fields that look sensitive and that no policy denies: reason, kinds, paths.
A path in the author's own pods:
  Prometheus PrometheusAgent Alertmanager ThanosRuler: >
    web.tlsConfig.certFile web.tlsConfig.keyFile web.tlsConfig.clientCAFile storage.emptyDir storage.disableMountSubPath
  Prometheus PrometheusAgent ThanosRuler: >
    remoteWrite[].tlsConfig.caFile remoteWrite[].tlsConfig.certFile remoteWrite[].tlsConfig.keyFile
    remoteWrite[].authorization.credentialsFile remoteWrite[].bearerTokenFile
  Prometheus PrometheusAgent: >
    scrapeClasses[].tlsConfig.caFile scrapeClasses[].tlsConfig.certFile scrapeClasses[].tlsConfig.keyFile
    scrapeClasses[].authorization.credentialsFile scrapeFailureLogFile
    apiserverConfig.tlsConfig.caFile apiserverConfig.tlsConfig.certFile apiserverConfig.tlsConfig.keyFile
    apiserverConfig.authorization.credentialsFile apiserverConfig.bearerTokenFile
    tracingConfig.tlsConfig.caFile tracingConfig.tlsConfig.certFile tracingConfig.tlsConfig.keyFile
  Prometheus: >
    alerting.alertmanagers[].tlsConfig.caFile alerting.alertmanagers[].tlsConfig.certFile
    alerting.alertmanagers[].tlsConfig.keyFile alerting.alertmanagers[].bearerTokenFile
    remoteRead[].tlsConfig.caFile remoteRead[].tlsConfig.certFile remoteRead[].tlsConfig.keyFile
    remoteRead[].authorization.credentialsFile remoteRead[].bearerTokenFile
    queryLogFile thanos.objectStorageConfigFile thanos.tracingConfigFile
    thanos.grpcServerTlsConfig.caFile thanos.grpcServerTlsConfig.certFile thanos.grpcServerTlsConfig.keyFile
  Alertmanager: >
    clusterTLS.server.certFile clusterTLS.server.keyFile clusterTLS.server.clientCAFile
    alertmanagerConfiguration.global.telegram.botTokenFile
  ThanosRuler: >
    objectStorageConfigFile tracingConfigFile alertRelabelConfigFile
    grpcServerTlsConfig.caFile grpcServerTlsConfig.certFile grpcServerTlsConfig.keyFile
A path in a URL or a bucket:
  EtcdBackup.etcd.database.coreos.com EtcdRestore.etcd.database.coreos.com: s3.path
  ServiceMonitor: endpoints[].path
  PodMonitor: podMetricsEndpoints[].path
  Probe: prober.path
  ScrapeConfig: metricsPath
Applies only to what is already selected:
  Prometheus PrometheusAgent ThanosRuler: enforcedNamespaceLabel excludedFromEnforcement[].namespace
  Prometheus PrometheusAgent: ignoreNamespaceSelectors
  Prometheus ThanosRuler: prometheusRulesExcludedFromEnforce[].ruleNamespace
Discovery with the author's own ServiceAccount or credentials, or with none:
  Prometheus: alerting.alertmanagers[].namespace
  ScrapeConfig: >
    httpSDConfigs dnsSDConfigs digitalOceanSDConfigs kumaSDConfigs eurekaSDConfigs linodeSDConfigs hetznerSDConfigs
    puppetDBSDConfigs ovhcloudSDConfigs scalewaySDConfigs ionosSDConfigs
Guarded through a parent or child field:
  ScrapeConfig: >
    fileSDConfigs[].files consulSDConfigs[].namespace nomadSDConfigs[].namespace
    kubernetesSDConfigs kubernetesSDConfigs[].namespaces.ownNamespace
Needs the permission to create its kind, which edit has:
  EtcdRestore ElasticsearchRestore PrometheusRestore: template
  EtcdRehearsal ElasticsearchRehearsal PrometheusRehearsal: template
The owner of the cluster decides which namespaces it admits:
  EtcdUser ElasticsearchUser: clusterNamespace
  EtcdCluster ElasticsearchCluster: auth.allowedNamespaces
  EtcdRestore ElasticsearchRestore EtcdRehearsal ElasticsearchRehearsal: template.auth.allowedNamespaces
A credential in a kind that view cannot read:
  ElasticsearchCluster.enterprises.upmc.com: >
    snapshot.authentication.password snapshot.repo-authentication.access-key snapshot.repo-authentication.secret-key
A credential that the policy inline-tokens warns about:
  Prometheus PrometheusAgent ThanosRuler: remoteWrite[].bearerToken
  Prometheus PrometheusAgent: apiserverConfig.bearerToken
  Prometheus: remoteRead[].bearerToken
The ID of a key whose secret part is in a Secret:
  ScrapeConfig: scalewaySDConfigs[].accessKey
A Secret in the author's own namespace:
  EtcdCluster: tls.issuerSecret
  EtcdRestore EtcdRehearsal: template.tls.issuerSecret
  ElasticsearchCluster: tls.issuerSecret
  ElasticsearchRestore ElasticsearchRehearsal: template.tls.issuerSecret
