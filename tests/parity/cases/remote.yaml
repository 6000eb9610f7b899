# Remote write and remote read.
write in short:
  Prometheus: {remoteWrite: [{url: 'http://remote/write'}]}
write with every field:
  versions: [v2.10.0, v2.15.0, v2.26.0, v2.35.0, v2.40.0, v2.50.0, v2.54.0, v3.0.0, v3.1.0, v3.5.0, v3.16.0]
  Prometheus:
    remoteWrite:
      - url: http://remote/write
        name: main
        messageVersion: V2.0
        sendExemplars: true
        sendNativeHistograms: true
        remoteTimeout: 10s
        headers: {X-B: '1', X-A: 'yes'}
        followRedirects: false
        enableHTTP2: false
        roundRobinDNS: true
        proxyUrl: http://proxy:3128
        writeRelabelConfigs: [{action: Keep, sourceLabels: [__name__], regex: up}, {sourceLabels: [a], separator: '', targetLabel: b, replacement: ''}]
        queueConfig:
          capacity: 1
          minShards: 2
          maxShards: 3
          maxSamplesPerSend: 4
          batchSendDeadline: 5s
          minBackoff: 6s
          maxBackoff: 7s
          maxRetries: 8
          retryOnRateLimit: true
          sampleAgeLimit: 9m
        metadataConfig: {send: true, sendInterval: 1m, maxSamplesPerSend: 10}
write with numbers of zero:
  Prometheus: {remoteWrite: [{url: 'http://remote/write', queueConfig: {capacity: 0, maxShards: 0}, metadataConfig: {send: false}}]}
write with an empty queue:
  Prometheus: {remoteWrite: [{url: 'http://remote/write', queueConfig: {}, metadataConfig: {}, name: ''}]}
write with credentials:
  versions: [v2.27.0, v3.5.0, v3.16.0]
  Prometheus:
    remoteWrite:
      - {url: 'http://a', basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}}
      - {url: 'http://b', bearerToken: abc}
      - {url: 'http://c', bearerTokenFile: /token}
      - {url: 'http://d', authorization: {type: X, credentials: {name: credentials, key: token}}}
      - {url: 'http://e', authorization: {credentialsFile: /token}}
      - {url: 'http://f', oauth2: {clientId: {secret: {name: credentials, key: id}}, clientSecret: {name: credentials, key: secret}, tokenUrl: 'https://example.com'}}
      - {url: 'http://g', tlsConfig: {cert: {secret: {name: credentials, key: cert}}, keySecret: {name: credentials, key: key}}}
      - {url: 'http://h', sigv4: {region: eu, accessKey: {name: credentials, key: id}, secretKey: {name: credentials, key: secret}}}
write to azure:
  versions: [v2.44.0, v2.45.0, v2.48.0, v2.52.0, v3.5.0, v3.16.0]
  Prometheus:
    remoteWrite:
      - {url: 'http://a', azureAd: {cloud: AzurePublic, managedIdentity: {clientId: 00000000-0000-0000-0000-000000000000}}}
      - {url: 'http://b', azureAd: {oauth: {clientId: 00000000-0000-0000-0000-000000000000, clientSecret: {name: credentials, key: secret}, tenantId: t}}}
      - {url: 'http://c', azureAd: {sdk: {tenantId: t}}}
write with two credentials:
  Prometheus: {remoteWrite: [{url: 'http://a', bearerTokenFile: /a, sigv4: {region: eu}}]}
write with a missing secret:
  Prometheus: {remoteWrite: [{url: 'http://a', authorization: {credentials: {name: nobody, key: a}}}]}
read in short:
  Prometheus: {remoteRead: [{url: 'http://remote/read'}]}
read with every field:
  versions: [v2.14.0, v2.26.0, v2.34.0, v3.5.0, v3.16.0]
  Prometheus:
    remoteRead:
      - url: http://remote/read
        name: main
        remoteTimeout: 10s
        headers: {X-B: '1', X-A: '2'}
        requiredMatchers: {b: '1', a: '2'}
        readRecent: true
        filterExternalLabels: false
        followRedirects: true
        proxyUrl: http://proxy:3128
        oauth2: {clientId: {secret: {name: credentials, key: id}}, clientSecret: {name: credentials, key: secret}, tokenUrl: 'https://example.com'}
read with credentials:
  Prometheus:
    remoteRead:
      - {url: 'http://a', basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}}
      - {url: 'http://b', bearerToken: abc}
      - {url: 'http://c', bearerTokenFile: /token}
      - {url: 'http://d', authorization: {credentials: {name: credentials, key: token}}, tlsConfig: {caFile: /ca}}
write with an assumed role:
  versions: [v2.53.0, v2.54.0, v3.10.0, v3.11.0, v3.16.0]
  Prometheus:
    remoteWrite:
      - {url: 'http://a', sigv4: {region: eu, roleArn: r, externalId: x, useFIPSSTSEndpoint: true}}
      - {url: 'http://b', sigv4: {region: eu, useFIPSSTSEndpoint: false}}
write to azure with a managed identity:
  versions: [v2.44.0, v2.45.0]
  Prometheus:
    remoteWrite: [{url: 'http://a', azureAd: {cloud: AzureChina, managedIdentity: {clientId: 00000000-0000-0000-0000-000000000000}}}]
write to azure with the identity of the system:
  versions: [v3.4.0, v3.5.0]
  Prometheus: {remoteWrite: [{url: 'http://a', azureAd: {cloud: AzureGovernment, managedIdentity: {}}}]}
write to azure with a workload identity:
  versions: [v3.6.0, v3.7.0, v3.8.0, v3.9.0, v3.16.0]
  Prometheus:
    remoteWrite:
      - url: http://a
        azureAd:
          scope: https://monitor.example.com/.default
          workloadIdentity: {clientId: 00000000-0000-0000-0000-000000000000, tenantId: 00000000-0000-0000-0000-000000000001}
write to azure with a tenant that cannot be:
  Prometheus:
    remoteWrite: [{url: 'http://a', azureAd: {workloadIdentity: {clientId: 00000000-0000-0000-0000-000000000000, tenantId: t}}}]
write to azure with two identities:
  Prometheus:
    remoteWrite:
      - url: http://a
        azureAd: {sdk: {}, workloadIdentity: {clientId: 00000000-0000-0000-0000-000000000000, tenantId: 00000000-0000-0000-0000-000000000001}}
write with the second protocol:
  versions: [v2.53.0, v2.54.0, v3.16.0]
  Prometheus:
    remoteWrite:
      - {url: 'http://a', messageVersion: V2.0}
      - {url: 'http://b', messageVersion: V2.0, metadataConfig: {sendInterval: 1m}}
      - {url: 'http://c', messageVersion: V1.0}
write with backoffs in the wrong order:
  versions: [v3.11.0, v3.12.0]
  Prometheus: {remoteWrite: [{url: 'http://a', queueConfig: {minBackoff: 1m}}]}
