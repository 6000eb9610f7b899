# Written by `make parity-record`: the fields and constraints of prometheus-operator's types.
0.85.0:
  PodMonitor:
    properties:
      attachMetadata: &id036
        properties:
          node: &id001 {type: boolean}
        type: object
      bodySizeLimit: &id026 {pattern: '(^0|([0-9]*[.])?[0-9]+((K|M|G|T|E|P)i?)?B)$', type: string}
      convertClassicHistogramsToNHCB: *id001
      fallbackScrapeProtocol: &id014
        enum: [PrometheusProto, OpenMetricsText0.0.1, OpenMetricsText1.0.0, PrometheusText0.0.4, PrometheusText1.0.0]
        type: string
      jobLabel: &id003 {type: string}
      keepDroppedTargets: &id002 {format: int64, type: integer}
      labelLimit: *id002
      labelNameLengthLimit: *id002
      labelValueLengthLimit: *id002
      namespaceSelector: &id022
        properties:
          any: *id001
          matchNames: &id005
            items: *id003
            type: array
        type: object
      nativeHistogramBucketLimit: *id002
      nativeHistogramMinBucketFactor: &id018 {pattern: '^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$'}
      podMetricsEndpoints:
        items:
          properties:
            authorization: &id016
              properties:
                credentials: &id004
                  properties:
                    key: *id003
                    name: {default: '', type: string}
                    optional: *id001
                  required: [key]
                  type: object
                type: *id003
              type: object
            basicAuth: &id017
              properties:
                password: *id004
                username: *id004
              type: object
            bearerTokenSecret: *id004
            enableHttp2: *id001
            filterRunning: *id001
            followRedirects: *id001
            honorLabels: *id001
            honorTimestamps: *id001
            interval: &id011 {pattern: '^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$',
              type: string}
            metricRelabelings: &id010
              items: &id069
                properties:
                  action: &id075
                    default: replace
                    enum: [replace, Replace, keep, Keep, drop, Drop, hashmod, HashMod, labelmap, LabelMap, labeldrop, LabelDrop,
                      labelkeep, LabelKeep, lowercase, Lowercase, uppercase, Uppercase, keepequal, KeepEqual, dropequal, DropEqual]
                    type: string
                  modulus: *id002
                  regex: *id003
                  replacement: *id003
                  separator: *id003
                  sourceLabels:
                    items: {pattern: '^[a-zA-Z_][a-zA-Z0-9_]*$', type: string}
                    type: array
                  targetLabel: *id003
                type: object
              type: array
            noProxy: *id003
            oauth2: &id019
              properties:
                clientId: &id006
                  properties:
                    configMap: *id004
                    secret: *id004
                  type: object
                clientSecret: *id004
                endpointParams: &id015
                  additionalProperties: *id003
                  type: object
                noProxy: *id003
                proxyConnectHeader: &id008
                  additionalProperties:
                    items: *id004
                    type: array
                  type: object
                proxyFromEnvironment: *id001
                proxyUrl: &id009 {pattern: '^(http|https|socks5)://.+$', type: string}
                scopes: *id005
                tlsConfig: &id012
                  properties:
                    ca: *id006
                    cert: *id006
                    insecureSkipVerify: *id001
                    keySecret: *id004
                    maxVersion: &id007
                      enum: [TLS10, TLS11, TLS12, TLS13]
                      type: string
                    minVersion: *id007
                    serverName: *id003
                  type: object
                tokenUrl: &id013 {minLength: 1, type: string}
              required: [clientId, clientSecret, tokenUrl]
              type: object
            params: &id070
              additionalProperties: *id005
              type: object
            path: *id003
            port: *id003
            portNumber: &id076 {format: int32, maximum: 65535, minimum: 1, type: integer}
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            relabelings: *id010
            scheme: &id020
              enum: [http, https]
              type: string
            scrapeTimeout: *id011
            targetPort: &id024 {}
            tlsConfig: *id012
            trackTimestampsStaleness: *id001
          type: object
        type: array
      podTargetLabels: *id005
      sampleLimit: *id002
      scrapeClass: *id013
      scrapeClassicHistograms: *id001
      scrapeProtocols: &id021
        items: *id014
        type: array
      selector: &id023
        properties:
          matchExpressions:
            items:
              properties:
                key: *id003
                operator: *id003
                values: *id005
              required: [key, operator]
              type: object
            type: array
          matchLabels: *id015
        type: object
      selectorMechanism: &id074
        enum: [RelabelConfig, RoleSelector]
        type: string
      targetLimit: *id002
    required: [selector]
    type: object
  Probe:
    properties:
      authorization: *id016
      basicAuth: *id017
      bearerTokenSecret: *id004
      convertClassicHistogramsToNHCB: *id001
      fallbackScrapeProtocol: *id014
      interval: *id011
      jobName: *id003
      keepDroppedTargets: *id002
      labelLimit: *id002
      labelNameLengthLimit: *id002
      labelValueLengthLimit: *id002
      metricRelabelings: *id010
      module: *id003
      nativeHistogramBucketLimit: *id002
      nativeHistogramMinBucketFactor: *id018
      oauth2: *id019
      params: &id079
        items:
          properties:
            name: *id013
            values: &id029
              items: *id013
              minItems: 1
              type: array
          required: [name]
          type: object
        minItems: 1
        type: array
      prober:
        properties:
          noProxy: *id003
          path: &id080 {default: /probe, type: string}
          proxyConnectHeader: *id008
          proxyFromEnvironment: *id001
          proxyUrl: *id009
          scheme: *id020
          url: *id003
        required: [url]
        type: object
      sampleLimit: *id002
      scrapeClass: *id013
      scrapeClassicHistograms: *id001
      scrapeProtocols: *id021
      scrapeTimeout: *id011
      targetLimit: *id002
      targets:
        properties:
          ingress:
            properties:
              namespaceSelector: *id022
              relabelingConfigs: *id010
              selector: *id023
            type: object
          staticConfig:
            properties:
              labels: *id015
              relabelingConfigs: *id010
              static: *id005
            type: object
        type: object
      tlsConfig: *id012
    type: object
  Prometheus:
    properties:
      additionalAlertManagerConfigs: *id004
      additionalAlertRelabelConfigs: *id004
      additionalArgs: &id039
        items:
          properties:
            name: *id013
            value: *id003
          required: [name]
          type: object
        type: array
      additionalScrapeConfigs: *id004
      affinity: &id027 {type: object}
      alerting:
        properties:
          alertmanagers:
            items:
              properties:
                alertRelabelings: *id010
                apiVersion: &id082
                  enum: [v1, V1, v2, V2]
                  type: string
                authorization: *id016
                basicAuth: *id017
                bearerTokenFile: *id003
                enableHttp2: *id001
                name: *id013
                namespace: *id013
                noProxy: *id003
                pathPrefix: *id003
                port: *id024
                proxyConnectHeader: *id008
                proxyFromEnvironment: *id001
                proxyUrl: *id009
                relabelings: *id010
                scheme: *id003
                sigv4: &id032
                  properties:
                    accessKey: *id004
                    profile: *id003
                    region: *id003
                    roleArn: *id003
                    secretKey: *id004
                  type: object
                timeout: *id011
                tlsConfig: &id025
                  properties:
                    ca: *id006
                    caFile: *id003
                    cert: *id006
                    certFile: *id003
                    insecureSkipVerify: *id001
                    keyFile: *id003
                    keySecret: *id004
                    maxVersion: *id007
                    minVersion: *id007
                    serverName: *id003
                  type: object
              required: [name, port]
              type: object
            type: array
        required: [alertmanagers]
        type: object
      allowOverlappingBlocks: *id001
      apiserverConfig: &id040
        properties:
          authorization: &id030
            properties:
              credentials: *id004
              credentialsFile: *id003
              type: *id003
            type: object
          basicAuth: *id017
          bearerToken: *id003
          bearerTokenFile: *id003
          host: *id003
          noProxy: *id003
          proxyConnectHeader: *id008
          proxyFromEnvironment: *id001
          proxyUrl: *id009
          tlsConfig: *id025
        required: [host]
        type: object
      arbitraryFSAccessThroughSMs: &id041
        properties:
          deny: *id001
        type: object
      automountServiceAccountToken: *id001
      baseImage: *id003
      bodySizeLimit: *id026
      configMaps: *id005
      containers: &id028 {type: array}
      convertClassicHistogramsToNHCB: *id001
      disableCompaction: *id001
      dnsConfig: *id027
      dnsPolicy: &id042
        enum: [ClusterFirstWithHostNet, ClusterFirst, Default, None]
        type: string
      enableAdminAPI: *id001
      enableFeatures: &id043
        items: *id013
        type: array
      enableOTLPReceiver: *id001
      enableRemoteWriteReceiver: *id001
      enableServiceLinks: *id001
      enforcedBodySizeLimit: *id026
      enforcedKeepDroppedTargets: *id002
      enforcedLabelLimit: *id002
      enforcedLabelNameLengthLimit: *id002
      enforcedLabelValueLengthLimit: *id002
      enforcedNamespaceLabel: *id003
      enforcedSampleLimit: *id002
      enforcedTargetLimit: *id002
      evaluationInterval: &id037 {default: 30s, pattern: '^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$',
        type: string}
      excludedFromEnforcement: &id044
        items:
          properties:
            group:
              default: monitoring.coreos.com
              enum: [monitoring.coreos.com]
              type: string
            name: *id003
            namespace: *id013
            resource:
              enum: [prometheusrules, servicemonitors, podmonitors, probes, scrapeconfigs]
              type: string
          required: [namespace, resource]
          type: object
        type: array
      exemplars: &id083
        properties:
          maxSize: *id002
        type: object
      externalLabels: *id015
      externalUrl: *id003
      hostAliases: *id028
      hostNetwork: *id001
      hostUsers: *id001
      ignoreNamespaceSelectors: *id001
      image: *id003
      imagePullPolicy: &id045
        enum: ['', Always, Never, IfNotPresent]
        type: string
      imagePullSecrets: *id028
      initContainers: *id028
      keepDroppedTargets: *id002
      labelLimit: *id002
      labelNameLengthLimit: *id002
      labelValueLengthLimit: *id002
      listenLocal: *id001
      logFormat: &id046
        enum: ['', logfmt, json]
        type: string
      logLevel: &id047
        enum: ['', debug, info, warn, error]
        type: string
      maximumStartupDurationSeconds: &id048 {format: int32, minimum: 60, type: integer}
      minReadySeconds: &id038 {format: int32, minimum: 0, type: integer}
      nameEscapingScheme: &id049
        enum: [AllowUTF8, Underscores, Dots, Values]
        type: string
      nameValidationScheme: &id050
        enum: [UTF8, Legacy]
        type: string
      nodeSelector: *id015
      otlp: &id051
        properties:
          convertHistogramsToNHCB: *id001
          ignoreResourceAttributes: *id029
          keepIdentifyingResourceAttributes: *id001
          promoteAllResourceAttributes: *id001
          promoteResourceAttributes: *id029
          translationStrategy:
            enum: [NoUTF8EscapingWithSuffixes, UnderscoreEscapingWithSuffixes, NoTranslation]
            type: string
        type: object
      overrideHonorLabels: *id001
      overrideHonorTimestamps: *id001
      paused: *id001
      persistentVolumeClaimRetentionPolicy: &id052
        properties:
          whenDeleted: *id003
          whenScaled: *id003
        type: object
      podMetadata: &id053
        properties:
          annotations: *id015
          labels: *id015
          name: *id003
        type: object
      podMonitorNamespaceSelector: *id023
      podMonitorSelector: *id023
      podTargetLabels: *id005
      portName: &id054 {default: web, type: string}
      priorityClassName: *id003
      probeNamespaceSelector: *id023
      probeSelector: *id023
      prometheusExternalLabelName: *id003
      prometheusRulesExcludedFromEnforce: &id084
        items:
          properties:
            ruleName: *id003
            ruleNamespace: *id003
          required: [ruleName, ruleNamespace]
          type: object
        type: array
      query: &id085
        properties:
          lookbackDelta: *id003
          maxConcurrency: {format: int32, minimum: 1, type: integer}
          maxSamples: &id034 {format: int32, type: integer}
          timeout: *id011
        type: object
      queryLogFile: *id003
      reloadStrategy: &id055
        enum: [HTTP, ProcessSignal]
        type: string
      remoteRead:
        items:
          properties:
            authorization: *id030
            basicAuth: *id017
            bearerToken: *id003
            bearerTokenFile: *id003
            filterExternalLabels: *id001
            followRedirects: *id001
            headers: *id015
            name: *id003
            noProxy: *id003
            oauth2: *id019
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            readRecent: *id001
            remoteTimeout: *id011
            requiredMatchers: *id015
            tlsConfig: *id025
            url: *id003
          required: [url]
          type: object
        type: array
      remoteWrite: &id056
        items:
          properties:
            authorization: *id030
            azureAd:
              properties:
                cloud: &id087
                  enum: [AzureChina, AzureGovernment, AzurePublic]
                  type: string
                managedIdentity:
                  properties:
                    clientId: *id003
                  required: [clientId]
                  type: object
                oauth: &id088
                  properties:
                    clientId: *id013
                    clientSecret: *id004
                    tenantId: {minLength: 1, pattern: '^[0-9a-zA-Z-.]+$', type: string}
                  required: [clientId, clientSecret, tenantId]
                  type: object
                sdk: &id089
                  properties:
                    tenantId: {pattern: '^[0-9a-zA-Z-.]+$', type: string}
                  type: object
              type: object
            basicAuth: *id017
            bearerToken: *id003
            bearerTokenFile: *id003
            enableHTTP2: *id001
            followRedirects: *id001
            headers: *id015
            messageVersion: &id033
              enum: [V1.0, V2.0]
              type: string
            metadataConfig: &id090
              properties:
                maxSamplesPerSend: &id035 {format: int32, minimum: -1, type: integer}
                send: *id001
                sendInterval: *id011
              type: object
            name: *id003
            noProxy: *id003
            oauth2: *id019
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            queueConfig: &id091
              properties:
                batchSendDeadline: *id011
                capacity: &id031 {type: integer}
                maxBackoff: *id011
                maxRetries: *id031
                maxSamplesPerSend: *id031
                maxShards: *id031
                minBackoff: *id011
                minShards: *id031
                retryOnRateLimit: *id001
                sampleAgeLimit: *id011
              type: object
            remoteTimeout: *id011
            roundRobinDNS: *id001
            sendExemplars: *id001
            sendNativeHistograms: *id001
            sigv4: *id032
            tlsConfig: *id025
            url: *id013
            writeRelabelConfigs: *id010
          required: [url]
          type: object
        type: array
      remoteWriteReceiverMessageVersions: &id057
        items: *id033
        minItems: 1
        type: array
      replicaExternalLabelName: *id003
      replicas: *id034
      resources: *id027
      retention: *id011
      retentionSize: *id026
      routePrefix: *id003
      ruleNamespaceSelector: *id023
      ruleQueryOffset: *id011
      ruleSelector: *id023
      rules: &id093
        properties:
          alert:
            properties:
              forGracePeriod: *id003
              forOutageTolerance: *id003
              resendDelay: *id003
            type: object
        type: object
      runtime: &id058
        properties:
          goGC: *id035
        type: object
      sampleLimit: *id002
      scrapeClasses: &id059
        items:
          properties:
            attachMetadata: *id036
            authorization: *id030
            default: *id001
            fallbackScrapeProtocol: *id014
            metricRelabelings: *id010
            name: *id013
            relabelings: *id010
            tlsConfig: *id025
          required: [name]
          type: object
        type: array
      scrapeClassicHistograms: *id001
      scrapeConfigNamespaceSelector: *id023
      scrapeConfigSelector: *id023
      scrapeFailureLogFile: *id013
      scrapeInterval: *id037
      scrapeProtocols: *id021
      scrapeTimeout: *id011
      secrets: *id005
      securityContext: *id027
      serviceAccountName: *id003
      serviceDiscoveryRole: &id060
        enum: [Endpoints, EndpointSlice]
        type: string
      serviceMonitorNamespaceSelector: *id023
      serviceMonitorSelector: *id023
      serviceName: *id013
      sha: *id003
      shardRetentionPolicy: &id094
        properties:
          retain:
            properties:
              retentionPeriod: *id011
            required: [retentionPeriod]
            type: object
          whenScaled:
            enum: [Retain, Delete]
            type: string
        type: object
      shards: *id034
      storage: &id061
        properties:
          disableMountSubPath: *id001
          emptyDir: *id027
          ephemeral: *id027
          volumeClaimTemplate: *id027
        type: object
      tag: *id003
      targetLimit: *id002
      terminationGracePeriodSeconds: &id062 {format: int64, minimum: 0, type: integer}
      thanos: *id027
      tolerations: *id028
      topologySpreadConstraints: *id028
      tracingConfig: &id063
        properties:
          clientType:
            enum: [http, grpc]
            type: string
          compression:
            enum: [gzip]
            type: string
          endpoint: *id013
          headers: *id015
          insecure: *id001
          samplingFraction: *id018
          timeout: *id011
          tlsConfig: *id025
        required: [endpoint]
        type: object
      tsdb: &id064
        properties:
          outOfOrderTimeWindow: *id011
        type: object
      version: *id003
      volumeMounts: *id028
      volumes: *id028
      walCompression: *id001
      web: &id065
        properties:
          httpConfig: &id095
            properties:
              headers:
                properties:
                  contentSecurityPolicy: *id003
                  strictTransportSecurity: *id003
                  xContentTypeOptions:
                    enum: ['', NoSniff]
                    type: string
                  xFrameOptions:
                    enum: ['', Deny, SameOrigin]
                    type: string
                  xXSSProtection: *id003
                type: object
              http2: *id001
            type: object
          maxConnections: *id038
          pageTitle: *id003
          tlsConfig:
            properties:
              cert: *id006
              certFile: *id003
              cipherSuites: *id005
              clientAuthType: *id003
              clientCAFile: *id003
              client_ca: *id006
              curvePreferences: *id005
              keyFile: *id003
              keySecret: *id004
              maxVersion: *id003
              minVersion: *id003
              preferServerCipherSuites: *id001
            type: object
        type: object
    type: object
  PrometheusAgent:
    properties:
      additionalArgs: *id039
      additionalScrapeConfigs: *id004
      affinity: *id027
      apiserverConfig: *id040
      arbitraryFSAccessThroughSMs: *id041
      automountServiceAccountToken: *id001
      bodySizeLimit: *id026
      configMaps: *id005
      containers: *id028
      convertClassicHistogramsToNHCB: *id001
      dnsConfig: *id027
      dnsPolicy: *id042
      enableFeatures: *id043
      enableOTLPReceiver: *id001
      enableRemoteWriteReceiver: *id001
      enableServiceLinks: *id001
      enforcedBodySizeLimit: *id026
      enforcedKeepDroppedTargets: *id002
      enforcedLabelLimit: *id002
      enforcedLabelNameLengthLimit: *id002
      enforcedLabelValueLengthLimit: *id002
      enforcedNamespaceLabel: *id003
      enforcedSampleLimit: *id002
      enforcedTargetLimit: *id002
      excludedFromEnforcement: *id044
      externalLabels: *id015
      externalUrl: *id003
      hostAliases: *id028
      hostNetwork: *id001
      hostUsers: *id001
      ignoreNamespaceSelectors: *id001
      image: *id003
      imagePullPolicy: *id045
      imagePullSecrets: *id028
      initContainers: *id028
      keepDroppedTargets: *id002
      labelLimit: *id002
      labelNameLengthLimit: *id002
      labelValueLengthLimit: *id002
      listenLocal: *id001
      logFormat: *id046
      logLevel: *id047
      maximumStartupDurationSeconds: *id048
      minReadySeconds: *id038
      mode: &id096
        enum: [StatefulSet, DaemonSet]
        type: string
      nameEscapingScheme: *id049
      nameValidationScheme: *id050
      nodeSelector: *id015
      otlp: *id051
      overrideHonorLabels: *id001
      overrideHonorTimestamps: *id001
      paused: *id001
      persistentVolumeClaimRetentionPolicy: *id052
      podMetadata: *id053
      podMonitorNamespaceSelector: *id023
      podMonitorSelector: *id023
      podTargetLabels: *id005
      portName: *id054
      priorityClassName: *id003
      probeNamespaceSelector: *id023
      probeSelector: *id023
      prometheusExternalLabelName: *id003
      reloadStrategy: *id055
      remoteWrite: *id056
      remoteWriteReceiverMessageVersions: *id057
      replicaExternalLabelName: *id003
      replicas: *id034
      resources: *id027
      routePrefix: *id003
      runtime: *id058
      sampleLimit: *id002
      scrapeClasses: *id059
      scrapeClassicHistograms: *id001
      scrapeConfigNamespaceSelector: *id023
      scrapeConfigSelector: *id023
      scrapeFailureLogFile: *id013
      scrapeInterval: *id037
      scrapeProtocols: *id021
      scrapeTimeout: *id011
      secrets: *id005
      securityContext: *id027
      serviceAccountName: *id003
      serviceDiscoveryRole: *id060
      serviceMonitorNamespaceSelector: *id023
      serviceMonitorSelector: *id023
      serviceName: *id013
      shards: *id034
      storage: *id061
      targetLimit: *id002
      terminationGracePeriodSeconds: *id062
      tolerations: *id028
      topologySpreadConstraints: *id028
      tracingConfig: *id063
      tsdb: *id064
      version: *id003
      volumeMounts: *id028
      volumes: *id028
      walCompression: *id001
      web: *id065
    type: object
  PrometheusRule: &id107
    properties:
      groups:
        items:
          properties:
            interval: *id011
            labels: *id015
            limit: *id031
            name: *id013
            partial_response_strategy: {pattern: '^(?i)(abort|warn)?$', type: string}
            query_offset: *id011
            rules:
              items:
                properties:
                  alert: *id003
                  annotations: *id015
                  expr: *id024
                  for: *id011
                  keep_firing_for: {minLength: 1, pattern: '^(0|(([0-9]+)y)?(([0-9]+)w)?(([0-9]+)d)?(([0-9]+)h)?(([0-9]+)m)?(([0-9]+)s)?(([0-9]+)ms)?)$',
                    type: string}
                  labels: *id015
                  record: *id003
                required: [expr]
                type: object
              type: array
          required: [name]
          type: object
        type: array
    type: object
  ScrapeConfig:
    properties:
      authorization: *id016
      azureSDConfigs:
        items:
          properties:
            authenticationMethod:
              enum: [OAuth, ManagedIdentity, SDK]
              type: string
            authorization: *id016
            basicAuth: *id017
            clientID: *id013
            clientSecret: *id004
            enableHTTP2: *id001
            environment: *id013
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id019
            port: &id066 {format: int32, maximum: 65535, minimum: 0, type: integer}
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            resourceGroup: *id013
            subscriptionID: *id013
            tenantID: *id013
            tlsConfig: *id012
          required: [subscriptionID]
          type: object
        type: array
      basicAuth: *id017
      consulSDConfigs:
        items:
          properties:
            allowStale: *id001
            authorization: *id016
            basicAuth: *id017
            datacenter: *id013
            enableHTTP2: *id001
            filter: *id013
            followRedirects: *id001
            namespace: *id013
            noProxy: *id003
            nodeMeta: *id015
            oauth2: *id019
            partition: *id013
            pathPrefix: *id013
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            scheme: &id073
              enum: [HTTP, HTTPS]
              type: string
            server: *id013
            services: *id005
            tagSeparator: *id013
            tags: *id005
            tlsConfig: *id012
            tokenRef: *id004
          required: [server]
          type: object
        type: array
      convertClassicHistogramsToNHCB: *id001
      digitalOceanSDConfigs:
        items:
          properties:
            authorization: *id016
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id019
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            tlsConfig: *id012
          type: object
        type: array
      dnsSDConfigs: &id108
        items:
          properties:
            names: *id029
            port: *id066
            refreshInterval: *id011
            type:
              enum: [A, AAAA, MX, NS, SRV]
              type: string
          required: [names]
          type: object
        type: array
      dockerSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            filters: &id067
              items:
                properties:
                  name: *id003
                  values: *id029
                required: [name, values]
                type: object
              type: array
            followRedirects: *id001
            host: *id013
            hostNetworkingHost: *id013
            matchFirstNetwork: *id001
            noProxy: *id003
            oauth2: *id019
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            tlsConfig: *id012
          required: [host]
          type: object
        type: array
      dockerSwarmSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            filters: *id067
            followRedirects: *id001
            host: &id109 {pattern: '^[a-zA-Z][a-zA-Z0-9+.-]*://.+$', type: string}
            noProxy: *id003
            oauth2: *id019
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            role: &id111
              enum: [Services, Tasks, Nodes]
              type: string
            tlsConfig: *id012
          required: [host, role]
          type: object
        type: array
      ec2SDConfigs:
        items:
          properties:
            accessKey: *id004
            enableHTTP2: *id001
            filters: *id067
            followRedirects: *id001
            noProxy: *id003
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            region: *id013
            roleARN: *id013
            secretKey: *id004
            tlsConfig: *id012
          type: object
        type: array
      enableCompression: *id001
      enableHTTP2: *id001
      eurekaSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id019
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            server: *id013
            tlsConfig: *id012
          required: [server]
          type: object
        type: array
      fallbackScrapeProtocol: *id014
      fileSDConfigs: &id112
        items:
          properties:
            files:
              items: {pattern: '^[^*]*(\*[^/]*)?\.(json|yml|yaml|JSON|YML|YAML)$', type: string}
              minItems: 1
              type: array
            refreshInterval: *id011
          required: [files]
          type: object
        type: array
      gceSDConfigs: &id113
        items:
          properties:
            filter: *id013
            port: *id066
            project: *id013
            refreshInterval: *id011
            tagSeparator: *id013
            zone: *id013
          required: [project, zone]
          type: object
        type: array
      hetznerSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            labelSelector: *id013
            noProxy: *id003
            oauth2: *id019
            port: *id031
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            role:
              enum: [hcloud, Hcloud, robot, Robot]
              type: string
            tlsConfig: *id012
          required: [role]
          type: object
        type: array
      honorLabels: *id001
      honorTimestamps: *id001
      httpSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id019
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            tlsConfig: *id012
            url: &id071 {minLength: 1, pattern: '^http(s)?://.+$', type: string}
          required: [url]
          type: object
        type: array
      ionosSDConfigs:
        items:
          properties:
            authorization: *id016
            datacenterID: *id013
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id019
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            tlsConfig: *id012
          required: [authorization, datacenterID]
          type: object
        type: array
      jobName: *id013
      keepDroppedTargets: *id002
      kubernetesSDConfigs:
        items:
          properties:
            apiServer: *id013
            attachMetadata: *id036
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            namespaces:
              properties:
                names: *id005
                ownNamespace: *id001
              type: object
            noProxy: *id003
            oauth2: *id019
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            role: &id068
              enum: [Pod, Endpoints, Ingress, Service, Node, EndpointSlice]
              type: string
            selectors: &id115
              items:
                properties:
                  field: *id013
                  label: *id013
                  role: *id068
                required: [role]
                type: object
              type: array
            tlsConfig: *id012
          required: [role]
          type: object
        type: array
      kumaSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            clientID: *id003
            enableHTTP2: *id001
            fetchTimeout: *id011
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id019
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            server: *id013
            tlsConfig: *id012
          required: [server]
          type: object
        type: array
      labelLimit: *id002
      labelNameLengthLimit: *id002
      labelValueLengthLimit: *id002
      lightSailSDConfigs:
        items:
          properties:
            accessKey: *id004
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            endpoint: *id013
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id019
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            region: *id013
            roleARN: *id003
            secretKey: *id004
            tlsConfig: *id012
          type: object
        type: array
      linodeSDConfigs:
        items:
          properties:
            authorization: *id016
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id019
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            region: *id013
            tagSeparator: *id013
            tlsConfig: *id012
          type: object
        type: array
      metricRelabelings: &id072
        items: *id069
        minItems: 1
        type: array
      metricsPath: *id013
      nameEscapingScheme: *id049
      nameValidationScheme: *id050
      nativeHistogramBucketLimit: *id002
      nativeHistogramMinBucketFactor: *id018
      noProxy: *id003
      nomadSDConfigs:
        items:
          properties:
            allowStale: *id001
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            namespace: *id003
            noProxy: *id003
            oauth2: *id019
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            region: *id003
            server: *id013
            tagSeparator: *id003
            tlsConfig: *id012
          required: [server]
          type: object
        type: array
      oauth2: *id019
      openstackSDConfigs:
        items:
          properties:
            allTenants: *id001
            applicationCredentialId: *id003
            applicationCredentialName: *id013
            applicationCredentialSecret: *id004
            availability:
              enum: [Public, public, Admin, admin, Internal, internal]
              type: string
            domainID: *id013
            domainName: *id013
            identityEndpoint: {pattern: '^http(s)?:\/\/.+$', type: string}
            password: *id004
            port: *id066
            projectID: *id013
            projectName: *id013
            refreshInterval: *id011
            region: *id013
            role: &id117
              enum: [Instance, Hypervisor, LoadBalancer]
              type: string
            tlsConfig: *id012
            userid: *id013
            username: *id013
          required: [region, role]
          type: object
        type: array
      ovhcloudSDConfigs:
        items:
          properties:
            applicationKey: *id013
            applicationSecret: *id004
            consumerKey: *id004
            endpoint: *id013
            refreshInterval: *id011
            service: *id003
          required: [applicationKey, applicationSecret, consumerKey, service]
          type: object
        type: array
      params: *id070
      proxyConnectHeader: *id008
      proxyFromEnvironment: *id001
      proxyUrl: *id009
      puppetDBSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            includeParameters: *id001
            noProxy: *id003
            oauth2: *id019
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            query: *id013
            refreshInterval: *id011
            tlsConfig: *id012
            url: *id071
          required: [query, url]
          type: object
        type: array
      relabelings: *id072
      sampleLimit: *id002
      scalewaySDConfigs:
        items:
          properties:
            accessKey: *id013
            apiURL: {pattern: '^http(s)?://.+$', type: string}
            enableHTTP2: *id001
            followRedirects: *id001
            nameFilter: *id013
            noProxy: *id003
            port: *id066
            projectID: *id013
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            role: &id119
              enum: [Instance, Baremetal]
              type: string
            secretKey: *id004
            tagsFilter: *id029
            tlsConfig: *id012
            zone: *id013
          required: [accessKey, projectID, role, secretKey]
          type: object
        type: array
      scheme: *id073
      scrapeClass: *id013
      scrapeClassicHistograms: *id001
      scrapeInterval: *id011
      scrapeProtocols: &id120
        items: *id014
        minItems: 1
        type: array
      scrapeTimeout: *id011
      staticConfigs:
        items:
          properties:
            labels: *id015
            targets:
              items: *id003
              minItems: 1
              type: array
          required: [targets]
          type: object
        type: array
      targetLimit: *id002
      tlsConfig: *id012
      trackTimestampsStaleness: *id001
    type: object
  ServiceMonitor:
    properties:
      attachMetadata: *id036
      bodySizeLimit: *id026
      convertClassicHistogramsToNHCB: *id001
      endpoints:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            bearerTokenFile: *id003
            bearerTokenSecret: *id004
            enableHttp2: *id001
            filterRunning: *id001
            followRedirects: *id001
            honorLabels: *id001
            honorTimestamps: *id001
            interval: *id011
            metricRelabelings: *id010
            noProxy: *id003
            oauth2: *id019
            params: *id070
            path: *id003
            port: *id003
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            relabelings: *id010
            scheme: *id020
            scrapeTimeout: *id011
            targetPort: *id024
            tlsConfig: *id025
            trackTimestampsStaleness: *id001
          type: object
        type: array
      fallbackScrapeProtocol: *id014
      jobLabel: *id003
      keepDroppedTargets: *id002
      labelLimit: *id002
      labelNameLengthLimit: *id002
      labelValueLengthLimit: *id002
      namespaceSelector: *id022
      nativeHistogramBucketLimit: *id002
      nativeHistogramMinBucketFactor: *id018
      podTargetLabels: *id005
      sampleLimit: *id002
      scrapeClass: *id013
      scrapeClassicHistograms: *id001
      scrapeProtocols: *id021
      selector: *id023
      selectorMechanism: *id074
      targetLabels: *id005
      targetLimit: *id002
    required: [endpoints, selector]
    type: object
0.95.2:
  PodMonitor:
    properties:
      attachMetadata: *id036
      bodySizeLimit: *id026
      convertClassicHistogramsToNHCB: *id001
      extraScrapeMetrics: *id001
      fallbackScrapeProtocol: *id014
      jobLabel: *id003
      keepDroppedTargets: *id062
      labelLimit: *id062
      labelNameLengthLimit: *id062
      labelValueLengthLimit: *id062
      namespaceSelector: *id022
      nativeHistogramBucketLimit: *id062
      nativeHistogramMinBucketFactor: *id018
      podMetricsEndpoints:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            bearerTokenSecret: *id004
            enableHttp2: *id001
            filterRunning: *id001
            followRedirects: *id001
            honorLabels: *id001
            honorTimestamps: *id001
            interval: *id011
            metricRelabelings: &id077
              items: &id116
                properties:
                  action: *id075
                  modulus: *id062
                  regex: *id003
                  replacement: *id003
                  separator: *id003
                  sourceLabels: *id005
                  targetLabel: *id003
                type: object
              type: array
            noProxy: *id003
            oauth2: &id078
              properties:
                clientId: *id006
                clientSecret: *id004
                endpointParams: *id015
                noProxy: *id003
                proxyConnectHeader: *id008
                proxyFromEnvironment: *id001
                proxyUrl: *id009
                scopes: *id005
                tlsConfig: *id012
                tokenUrl: &id086 {pattern: '^(http|https)://.+$', type: string}
              required: [clientId, clientSecret, tokenUrl]
              type: object
            params: *id070
            path: *id003
            port: *id003
            portNumber: *id076
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            relabelings: *id077
            scheme: &id081
              enum: [http, https, HTTP, HTTPS]
              type: string
            scrapeTimeout: *id011
            targetPort: *id024
            tlsConfig: *id012
            trackTimestampsStaleness: *id001
          type: object
        type: array
      podTargetLabels: *id005
      sampleLimit: *id062
      scrapeClass: *id013
      scrapeClassicHistograms: *id001
      scrapeNativeHistograms: *id001
      scrapeProtocols: *id021
      selector: *id023
      selectorMechanism: *id074
      targetLimit: *id062
    required: [selector]
    type: object
  Probe:
    properties:
      authorization: *id016
      basicAuth: *id017
      bearerTokenSecret: *id004
      convertClassicHistogramsToNHCB: *id001
      enableHttp2: *id001
      extraScrapeMetrics: *id001
      fallbackScrapeProtocol: *id014
      followRedirects: *id001
      interval: *id011
      jobName: *id003
      keepDroppedTargets: *id062
      labelLimit: *id062
      labelNameLengthLimit: *id062
      labelValueLengthLimit: *id062
      metricRelabelings: *id077
      module: *id003
      nativeHistogramBucketLimit: *id062
      nativeHistogramMinBucketFactor: *id018
      oauth2: *id078
      params: *id079
      prober:
        properties:
          noProxy: *id003
          path: *id080
          proxyConnectHeader: *id008
          proxyFromEnvironment: *id001
          proxyUrl: *id009
          scheme: *id081
          url: *id013
        required: [url]
        type: object
      sampleLimit: *id062
      scrapeClass: *id013
      scrapeClassicHistograms: *id001
      scrapeNativeHistograms: *id001
      scrapeProtocols: *id021
      scrapeTimeout: *id011
      targetLimit: *id062
      targets:
        properties:
          ingress:
            properties:
              namespaceSelector: *id022
              relabelingConfigs: *id077
              selector: *id023
            type: object
          staticConfig:
            properties:
              labels: *id015
              relabelingConfigs: *id077
              static: *id005
            type: object
        type: object
      tlsConfig: *id012
    type: object
  Prometheus:
    properties:
      additionalAlertManagerConfigs: *id004
      additionalAlertRelabelConfigs: *id004
      additionalArgs: *id039
      additionalScrapeConfigs: *id004
      affinity: *id027
      alerting:
        properties:
          alertmanagers:
            items:
              properties:
                alertRelabelings: *id077
                apiVersion: *id082
                authorization: *id016
                basicAuth: *id017
                bearerTokenFile: *id003
                enableHttp2: *id001
                name: *id013
                namespace: *id013
                noProxy: *id003
                pathPrefix: *id013
                port: *id024
                proxyConnectHeader: *id008
                proxyFromEnvironment: *id001
                proxyUrl: *id009
                relabelings: *id077
                scheme: *id081
                sigv4: &id092
                  properties:
                    accessKey: *id004
                    externalId: *id013
                    profile: *id003
                    region: *id003
                    roleArn: *id003
                    secretKey: *id004
                    useFIPSSTSEndpoint: *id001
                  type: object
                timeout: *id011
                tlsConfig: *id025
              required: [name, port]
              type: object
            type: array
        required: [alertmanagers]
        type: object
      allowOverlappingBlocks: *id001
      apiserverConfig: *id040
      arbitraryFSAccessThroughSMs: *id041
      automountServiceAccountToken: *id001
      baseImage: *id003
      bodySizeLimit: *id026
      configMaps: *id005
      containers: *id028
      convertClassicHistogramsToNHCB: *id001
      disableCompaction: *id001
      dnsConfig: *id027
      dnsPolicy: *id042
      enableAdminAPI: *id001
      enableFeatures: *id043
      enableOTLPReceiver: *id001
      enableRemoteWriteReceiver: *id001
      enableServiceLinks: *id001
      enforcedBodySizeLimit: *id026
      enforcedKeepDroppedTargets: *id062
      enforcedLabelLimit: *id062
      enforcedLabelNameLengthLimit: *id062
      enforcedLabelValueLengthLimit: *id062
      enforcedNamespaceLabel: *id003
      enforcedSampleLimit: *id062
      enforcedTargetLimit: *id062
      evaluationInterval: *id037
      excludedFromEnforcement: *id044
      exemplars: *id083
      externalLabels: *id015
      externalUrl: *id003
      extraScrapeMetrics: *id001
      hostAliases: *id028
      hostNetwork: *id001
      hostUsers: *id001
      ignoreNamespaceSelectors: *id001
      image: *id003
      imagePullPolicy: *id045
      imagePullSecrets: *id028
      initContainers: *id028
      keepDroppedTargets: *id062
      labelLimit: *id062
      labelNameLengthLimit: *id062
      labelValueLengthLimit: *id062
      listenLocal: *id001
      logFormat: *id046
      logLevel: *id047
      maximumStartupDurationSeconds: *id048
      minReadySeconds: *id038
      nameEscapingScheme: *id049
      nameValidationScheme: *id050
      nodeSelector: *id015
      otlp: &id097
        properties:
          convertHistogramsToNHCB: *id001
          ignoreResourceAttributes: *id029
          keepIdentifyingResourceAttributes: *id001
          labelNamePreserveMultipleUnderscores: *id001
          labelNameUnderscoreSanitization: *id001
          promoteAllResourceAttributes: *id001
          promoteResourceAttributes: *id029
          promoteScopeMetadata: *id001
          translationStrategy:
            enum: [NoUTF8EscapingWithSuffixes, UnderscoreEscapingWithSuffixes, NoTranslation, UnderscoreEscapingWithoutSuffixes]
            type: string
        type: object
      overrideHonorLabels: *id001
      overrideHonorTimestamps: *id001
      paused: *id001
      persistentVolumeClaimRetentionPolicy: *id052
      podManagementPolicy: &id098
        enum: [OrderedReady, Parallel]
        type: string
      podMetadata: *id053
      podMonitorNamespaceSelector: *id023
      podMonitorSelector: *id023
      podTargetLabels: *id005
      portName: *id054
      priorityClassName: *id003
      probeNamespaceSelector: *id023
      probeSelector: *id023
      prometheusExternalLabelName: *id003
      prometheusRulesExcludedFromEnforce: *id084
      query: *id085
      queryLogFile: *id003
      reloadStrategy: *id055
      remoteRead:
        items:
          properties:
            authorization: *id030
            basicAuth: *id017
            bearerToken: *id003
            bearerTokenFile: *id003
            filterExternalLabels: *id001
            followRedirects: *id001
            headers: *id015
            name: *id003
            noProxy: *id003
            oauth2: *id078
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            readRecent: *id001
            remoteTimeout: *id011
            requiredMatchers: *id015
            tlsConfig: *id025
            url: *id086
          required: [url]
          type: object
        type: array
      remoteWrite: &id099
        items:
          properties:
            authorization: *id030
            azureAd:
              properties:
                cloud: *id087
                managedIdentity:
                  properties:
                    clientId: *id013
                  type: object
                oauth: *id088
                scope: {pattern: '^[\w\s:/.\\-]+$', type: string}
                sdk: *id089
                workloadIdentity:
                  properties:
                    clientId: *id013
                    tenantId: *id013
                  required: [clientId, tenantId]
                  type: object
              type: object
            basicAuth: *id017
            bearerToken: *id003
            bearerTokenFile: *id003
            enableHTTP2: *id001
            followRedirects: *id001
            headers: *id015
            messageVersion: *id033
            metadataConfig: *id090
            name: *id003
            noProxy: *id003
            oauth2: *id078
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            queueConfig: *id091
            remoteTimeout: *id011
            roundRobinDNS: *id001
            sendExemplars: *id001
            sendNativeHistograms: *id001
            sigv4: *id092
            tlsConfig: *id025
            url: *id086
            writeRelabelConfigs: *id077
          required: [url]
          type: object
        type: array
      remoteWriteReceiverMessageVersions: *id057
      replicaExternalLabelName: *id003
      replicas: *id034
      resources: *id027
      retention: *id011
      retentionPercentage: *id018
      retentionSize: *id026
      routePrefix: *id003
      ruleNamespaceSelector: *id023
      ruleQueryOffset: *id011
      ruleSelector: *id023
      rules: *id093
      runtime: *id058
      sampleLimit: *id062
      schedulerName: *id013
      scrapeClasses: &id100
        items:
          properties:
            attachMetadata: *id036
            authorization: *id030
            default: *id001
            fallbackScrapeProtocol: *id014
            metricRelabelings: *id077
            name: *id013
            relabelings: *id077
            tlsConfig: *id025
          required: [name]
          type: object
        type: array
      scrapeClassicHistograms: *id001
      scrapeConfigNamespaceSelector: *id023
      scrapeConfigSelector: *id023
      scrapeFailureLogFile: *id013
      scrapeInterval: *id037
      scrapeNativeHistograms: *id001
      scrapeProtocols: *id021
      scrapeTimeout: *id011
      secrets: *id005
      securityContext: *id027
      serviceAccountName: *id003
      serviceDiscoveryRole: *id060
      serviceMonitorNamespaceSelector: *id023
      serviceMonitorSelector: *id023
      serviceName: *id013
      sha: *id003
      shardRetentionPolicy: *id094
      shardingStrategy: &id101
        properties:
          mode:
            enum: [Address, Topology]
            type: string
          topology:
            properties:
              externalLabelName: *id003
              values: *id005
            type: object
        type: object
      shards: &id102 {default: 1, format: int32, type: integer}
      storage: *id061
      tag: *id003
      targetLimit: *id062
      terminationGracePeriodSeconds: *id062
      thanos: *id027
      tolerations: *id028
      topologySpreadConstraints: *id028
      tracingConfig: &id103
        properties:
          clientType:
            enum: [http, grpc, HTTP, GRPC]
            type: string
          compression:
            enum: [gzip, Gzip]
            type: string
          endpoint: *id013
          headers: *id015
          insecure: *id001
          samplingFraction: *id018
          timeout: *id011
          tlsConfig: *id025
        required: [endpoint]
        type: object
      tsdb: &id104
        properties:
          chunkEncoding:
            properties:
              floats:
                enum: [Xor, Xor2]
                type: string
            type: object
          outOfOrderTimeWindow: *id011
          staleSeriesCompactionThreshold: *id018
        type: object
      updateStrategy: &id105
        properties:
          rollingUpdate:
            properties:
              maxUnavailable: *id024
            type: object
          type:
            enum: [OnDelete, RollingUpdate]
            type: string
        required: [type]
        type: object
      version: *id003
      volumeMounts: *id028
      volumes: *id028
      walCompression: *id001
      web: &id106
        properties:
          httpConfig: *id095
          maxConnections: *id038
          pageTitle: *id003
          tlsConfig:
            properties:
              cert: *id006
              certFile: *id003
              cipherSuites: *id005
              clientAuthType:
                enum: [NoClientCert, RequestClientCert, RequireAnyClientCert, VerifyClientCertIfGiven, RequireAndVerifyClientCert]
                type: string
              clientCAFile: *id003
              client_ca: *id006
              curvePreferences: *id005
              keyFile: *id003
              keySecret: *id004
              maxVersion: *id003
              minVersion: *id003
              preferServerCipherSuites: *id001
            type: object
        type: object
    type: object
  PrometheusAgent:
    properties:
      additionalArgs: *id039
      additionalScrapeConfigs: *id004
      affinity: *id027
      apiserverConfig: *id040
      arbitraryFSAccessThroughSMs: *id041
      automountServiceAccountToken: *id001
      bodySizeLimit: *id026
      configMaps: *id005
      containers: *id028
      convertClassicHistogramsToNHCB: *id001
      dnsConfig: *id027
      dnsPolicy: *id042
      enableFeatures: *id043
      enableOTLPReceiver: *id001
      enableRemoteWriteReceiver: *id001
      enableServiceLinks: *id001
      enforcedBodySizeLimit: *id026
      enforcedKeepDroppedTargets: *id062
      enforcedLabelLimit: *id062
      enforcedLabelNameLengthLimit: *id062
      enforcedLabelValueLengthLimit: *id062
      enforcedNamespaceLabel: *id003
      enforcedSampleLimit: *id062
      enforcedTargetLimit: *id062
      excludedFromEnforcement: *id044
      externalLabels: *id015
      externalUrl: *id003
      extraScrapeMetrics: *id001
      hostAliases: *id028
      hostNetwork: *id001
      hostUsers: *id001
      ignoreNamespaceSelectors: *id001
      image: *id003
      imagePullPolicy: *id045
      imagePullSecrets: *id028
      initContainers: *id028
      keepDroppedTargets: *id062
      labelLimit: *id062
      labelNameLengthLimit: *id062
      labelValueLengthLimit: *id062
      listenLocal: *id001
      logFormat: *id046
      logLevel: *id047
      maximumStartupDurationSeconds: *id048
      minReadySeconds: *id038
      mode: *id096
      nameEscapingScheme: *id049
      nameValidationScheme: *id050
      nodeSelector: *id015
      otlp: *id097
      overrideHonorLabels: *id001
      overrideHonorTimestamps: *id001
      paused: *id001
      persistentVolumeClaimRetentionPolicy: *id052
      podManagementPolicy: *id098
      podMetadata: *id053
      podMonitorNamespaceSelector: *id023
      podMonitorSelector: *id023
      podTargetLabels: *id005
      portName: *id054
      priorityClassName: *id003
      probeNamespaceSelector: *id023
      probeSelector: *id023
      prometheusExternalLabelName: *id003
      reloadStrategy: *id055
      remoteWrite: *id099
      remoteWriteReceiverMessageVersions: *id057
      replicaExternalLabelName: *id003
      replicas: *id034
      resources: *id027
      routePrefix: *id003
      runtime: *id058
      sampleLimit: *id062
      schedulerName: *id013
      scrapeClasses: *id100
      scrapeClassicHistograms: *id001
      scrapeConfigNamespaceSelector: *id023
      scrapeConfigSelector: *id023
      scrapeFailureLogFile: *id013
      scrapeInterval: *id037
      scrapeNativeHistograms: *id001
      scrapeProtocols: *id021
      scrapeTimeout: *id011
      secrets: *id005
      securityContext: *id027
      serviceAccountName: *id003
      serviceDiscoveryRole: *id060
      serviceMonitorNamespaceSelector: *id023
      serviceMonitorSelector: *id023
      serviceName: *id013
      shardingStrategy: *id101
      shards: *id102
      storage: *id061
      targetLimit: *id062
      terminationGracePeriodSeconds: *id062
      tolerations: *id028
      topologySpreadConstraints: *id028
      tracingConfig: *id103
      tsdb: *id104
      updateStrategy: *id105
      version: *id003
      volumeMounts: *id028
      volumes: *id028
      walCompression: *id001
      web: *id106
    type: object
  PrometheusRule: *id107
  ScrapeConfig:
    properties:
      authorization: *id016
      azureSDConfigs:
        items:
          properties:
            authenticationMethod:
              enum: [OAuth, ManagedIdentity, SDK, WorkloadIdentity]
              type: string
            authorization: *id016
            basicAuth: *id017
            clientID: *id013
            clientSecret: *id004
            enableHTTP2: *id001
            environment: *id013
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id078
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            resourceGroup: *id013
            subscriptionID: *id013
            tenantID: *id013
            tlsConfig: *id012
          required: [subscriptionID]
          type: object
        type: array
      basicAuth: *id017
      bodySizeLimit: *id026
      consulSDConfigs:
        items:
          properties:
            allowStale: *id001
            authorization: *id016
            basicAuth: *id017
            datacenter: *id013
            enableHTTP2: *id001
            filter: *id013
            followRedirects: *id001
            healthFilter: *id013
            namespace: *id013
            noProxy: *id003
            nodeMeta: *id015
            oauth2: *id078
            partition: *id013
            pathPrefix: *id013
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            scheme: *id081
            server: *id013
            services: *id043
            tagSeparator: *id013
            tags: *id043
            tlsConfig: *id012
            tokenRef: *id004
          required: [server]
          type: object
        type: array
      convertClassicHistogramsToNHCB: *id001
      digitalOceanSDConfigs:
        items:
          properties:
            authorization: *id016
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id078
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            tlsConfig: *id012
          type: object
        type: array
      dnsSDConfigs: *id108
      dockerSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            filters: &id110
              items:
                properties:
                  name: *id013
                  values: *id029
                required: [name, values]
                type: object
              type: array
            followRedirects: *id001
            host: *id109
            hostNetworkingHost: *id013
            matchFirstNetwork: *id001
            noProxy: *id003
            oauth2: *id078
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            tlsConfig: *id012
          required: [host]
          type: object
        type: array
      dockerSwarmSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            filters: *id110
            followRedirects: *id001
            host: *id109
            noProxy: *id003
            oauth2: *id078
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            role: *id111
            tlsConfig: *id012
          required: [host, role]
          type: object
        type: array
      ec2SDConfigs:
        items:
          properties:
            accessKey: *id004
            enableHTTP2: *id001
            filters: *id110
            followRedirects: *id001
            noProxy: *id003
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            region: *id013
            roleARN: *id013
            secretKey: *id004
            tlsConfig: *id012
          type: object
        type: array
      enableCompression: *id001
      enableHTTP2: *id001
      eurekaSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id078
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            server: &id114 {pattern: '^https?://.+$', type: string}
            tlsConfig: *id012
          required: [server]
          type: object
        type: array
      extraScrapeMetrics: *id001
      fallbackScrapeProtocol: *id014
      fileSDConfigs: *id112
      gceSDConfigs: *id113
      hetznerSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            labelSelector: *id013
            noProxy: *id003
            oauth2: *id078
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            role:
              enum: [Hcloud, Robot]
              type: string
            tlsConfig: *id012
          required: [role]
          type: object
        type: array
      honorLabels: *id001
      honorTimestamps: *id001
      httpSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id078
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            tlsConfig: *id012
            url: *id114
          required: [url]
          type: object
        type: array
      ionosSDConfigs:
        items:
          properties:
            authorization: *id016
            datacenterID: *id013
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id078
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            tlsConfig: *id012
          required: [authorization, datacenterID]
          type: object
        type: array
      jobName: *id013
      keepDroppedTargets: *id062
      kubernetesSDConfigs:
        items:
          properties:
            apiServer: *id013
            attachMetadata: *id036
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            namespaces:
              properties:
                names: *id043
                ownNamespace: *id001
              type: object
            noProxy: *id003
            oauth2: *id078
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            role: *id068
            selectors: *id115
            tlsConfig: *id012
          required: [role]
          type: object
        type: array
      kumaSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            clientID: *id013
            enableHTTP2: *id001
            fetchTimeout: *id011
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id078
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            server: *id114
            tlsConfig: *id012
          required: [server]
          type: object
        type: array
      labelLimit: *id062
      labelNameLengthLimit: *id062
      labelValueLengthLimit: *id062
      lightSailSDConfigs:
        items:
          properties:
            accessKey: *id004
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            endpoint: *id013
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id078
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            region: *id013
            roleARN: *id013
            secretKey: *id004
            tlsConfig: *id012
          type: object
        type: array
      linodeSDConfigs:
        items:
          properties:
            authorization: *id016
            enableHTTP2: *id001
            followRedirects: *id001
            noProxy: *id003
            oauth2: *id078
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            region: *id013
            tagSeparator: *id013
            tlsConfig: *id012
          type: object
        type: array
      metricRelabelings: &id118
        items: *id116
        minItems: 1
        type: array
      metricsPath: *id013
      nameEscapingScheme: *id049
      nameValidationScheme: *id050
      nativeHistogramBucketLimit: *id062
      nativeHistogramMinBucketFactor: *id018
      noProxy: *id003
      nomadSDConfigs:
        items:
          properties:
            allowStale: *id001
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            namespace: *id013
            noProxy: *id003
            oauth2: *id078
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            region: *id013
            server: *id114
            tagSeparator: *id013
            tlsConfig: *id012
          required: [server]
          type: object
        type: array
      oauth2: *id078
      openstackSDConfigs:
        items:
          properties:
            allTenants: *id001
            applicationCredentialId: *id013
            applicationCredentialName: *id013
            applicationCredentialSecret: *id004
            availability:
              enum: [Public, Admin, Internal]
              type: string
            domainID: *id013
            domainName: *id013
            identityEndpoint: *id114
            password: *id004
            port: *id066
            projectID: *id013
            projectName: *id013
            refreshInterval: *id011
            region: *id013
            role: *id117
            tlsConfig: *id012
            userid: *id013
            username: *id013
          required: [region, role]
          type: object
        type: array
      ovhcloudSDConfigs:
        items:
          properties:
            applicationKey: *id013
            applicationSecret: *id004
            consumerKey: *id004
            endpoint: *id013
            refreshInterval: *id011
            service:
              enum: [VPS, DedicatedServer]
              type: string
          required: [applicationKey, applicationSecret, consumerKey, service]
          type: object
        type: array
      params: *id070
      proxyConnectHeader: *id008
      proxyFromEnvironment: *id001
      proxyUrl: *id009
      puppetDBSDConfigs:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            enableHTTP2: *id001
            followRedirects: *id001
            includeParameters: *id001
            noProxy: *id003
            oauth2: *id078
            port: *id066
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            query: *id013
            refreshInterval: *id011
            tlsConfig: *id012
            url: *id114
          required: [query, url]
          type: object
        type: array
      relabelings: *id118
      sampleLimit: *id062
      scalewaySDConfigs:
        items:
          properties:
            accessKey: *id013
            apiURL: *id114
            enableHTTP2: *id001
            followRedirects: *id001
            nameFilter: *id013
            noProxy: *id003
            port: *id066
            projectID: *id013
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            refreshInterval: *id011
            role: *id119
            secretKey: *id004
            tagsFilter: *id029
            tlsConfig: *id012
            zone: *id013
          required: [accessKey, projectID, role, secretKey]
          type: object
        type: array
      scheme: *id081
      scrapeClass: *id013
      scrapeClassicHistograms: *id001
      scrapeInterval: *id011
      scrapeNativeHistograms: *id001
      scrapeProtocols: *id120
      scrapeTimeout: *id011
      staticConfigs:
        items:
          properties:
            labels: *id015
            targets: *id029
          required: [targets]
          type: object
        type: array
      targetLimit: *id062
      tlsConfig: *id012
      trackTimestampsStaleness: *id001
    type: object
  ServiceMonitor:
    properties:
      attachMetadata: *id036
      bodySizeLimit: *id026
      convertClassicHistogramsToNHCB: *id001
      endpoints:
        items:
          properties:
            authorization: *id016
            basicAuth: *id017
            bearerTokenFile: *id003
            bearerTokenSecret: *id004
            enableHttp2: *id001
            filterRunning: *id001
            followRedirects: *id001
            honorLabels: *id001
            honorTimestamps: *id001
            interval: *id011
            metricRelabelings: *id077
            noProxy: *id003
            oauth2: *id078
            params: *id070
            path: *id003
            port: *id003
            proxyConnectHeader: *id008
            proxyFromEnvironment: *id001
            proxyUrl: *id009
            relabelings: *id077
            scheme: *id081
            scrapeTimeout: *id011
            targetPort: *id024
            tlsConfig: *id025
            trackTimestampsStaleness: *id001
          type: object
        type: array
      extraScrapeMetrics: *id001
      fallbackScrapeProtocol: *id014
      jobLabel: *id003
      keepDroppedTargets: *id062
      labelLimit: *id062
      labelNameLengthLimit: *id062
      labelValueLengthLimit: *id062
      namespaceSelector: *id022
      nativeHistogramBucketLimit: *id062
      nativeHistogramMinBucketFactor: *id018
      podTargetLabels: *id005
      sampleLimit: *id062
      scrapeClass: *id013
      scrapeClassicHistograms: *id001
      scrapeNativeHistograms: *id001
      scrapeProtocols: *id021
      selector: *id023
      selectorMechanism: *id074
      serviceDiscoveryRole: *id060
      targetLabels: *id005
      targetLimit: *id062
    required: [endpoints, selector]
    type: object
