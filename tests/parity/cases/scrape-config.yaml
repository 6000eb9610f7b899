# Scrape jobs of any discovery.
static targets:
  versions: [v2.30.0, v3.5.0, v3.16.0]
  ScrapeConfig: {staticConfigs: [{targets: ['b:1', 'a:1'], labels: {x: 'yes'}}, {targets: [c]}]}
no discovery:
  ScrapeConfig: {staticConfigs: null}
every simple field:
  versions: [v2.40.0, v2.49.0, v3.4.0, v3.5.0, v3.16.0]
  ScrapeConfig:
    jobName: mine
    metricsPath: /m
    scrapeInterval: 20s
    scrapeTimeout: 10s
    scheme: HTTPS
    params: {b: ['1', '2'], a: [x]}
    honorLabels: true
    honorTimestamps: true
    trackTimestampsStaleness: true
    enableCompression: false
    enableHTTP2: false
    scrapeProtocols: [PrometheusProto]
    fallbackScrapeProtocol: PrometheusText0.0.4
    nameValidationScheme: UTF8
    nameEscapingScheme: AllowUTF8
    relabelings: [{sourceLabels: [a], targetLabel: b}]
    metricRelabelings: [{action: drop, sourceLabels: [__name__], regex: a}]
    sampleLimit: 1
    targetLimit: 2
    labelLimit: 3
    labelNameLengthLimit: 4
    labelValueLengthLimit: 5
    keepDroppedTargets: 6
    scrapeClassicHistograms: true
    nativeHistogramBucketLimit: 100
    nativeHistogramMinBucketFactor: '1.5'
    convertClassicHistogramsToNHCB: true
timestamps overridden:
  Prometheus: {overrideHonorLabels: true, overrideHonorTimestamps: true}
  ScrapeConfig: [{}, {honorLabels: true, honorTimestamps: true}]
credentials:
  ScrapeConfig:
    - basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}
    - authorization: {credentials: {name: credentials, key: token}}
    - &oauth2
      oauth2: {clientId: {secret: {name: credentials, key: id}}, clientSecret: {name: credentials, key: secret}, tokenUrl: 'https://example.com'}
    - tlsConfig: {ca: {secret: {name: credentials, key: ca}}}
    - tlsConfig: {}
    - {proxyUrl: http://proxy:3128, noProxy: a, proxyConnectHeader: {X-A: [{name: credentials, key: token}]}}
label names that cannot be:
  versions: [v2.55.0]
  ScrapeConfig: [{staticConfigs: [{targets: [a], labels: {a-b: c}}]}, {}]
files:
  ScrapeConfig: {staticConfigs: null, fileSDConfigs: [{files: [/a/*.yaml, b.json], refreshInterval: 1m}, {files: [c.yml]}]}
http:
  versions: [v2.40.0, v3.5.0, v3.16.0]
  ScrapeConfig:
    staticConfigs: null
    httpSDConfigs:
      - {url: 'http://a', refreshInterval: 1m, followRedirects: true, enableHTTP2: false, basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}, tlsConfig: {insecureSkipVerify: true}}
      - {url: 'https://b', proxyUrl: http://proxy:3128, authorization: {credentials: {name: credentials, key: token}}}
kubernetes:
  versions: [v2.40.0, v3.5.0, v3.16.0]
  ScrapeConfig:
    staticConfigs: null
    kubernetesSDConfigs:
      - {role: Pod, attachMetadata: {node: true}, namespaces: {ownNamespace: true, names: [b, a]}, selectors: [{role: Pod, label: a=b, field: spec.nodeName=x}]}
      - {role: EndpointSlice, attachMetadata: {node: true}, selectors: [{role: Service, label: a in (b)}, {role: EndpointSlice}]}
      - {role: Endpoints, attachMetadata: {}}
      - {role: Node, attachMetadata: {node: true}}
      - {role: Service, apiServer: 'https://api:6443', tlsConfig: {insecureSkipVerify: true}, followRedirects: true, enableHTTP2: true, authorization: {credentials: {name: credentials, key: token}}}
      - {role: Ingress, apiServer: 'https://api:6443', basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}, namespaces: {names: [a]}}
kubernetes with the least settings:
  ScrapeConfig: {kubernetesSDConfigs: [{role: Pod, apiServer: 'api:6443'}, {role: Pod, tlsConfig: {}}]}
kubernetes that cannot be:
  ScrapeConfig:
    - {kubernetesSDConfigs: [{role: Pod, selectors: [{role: Node}]}]}
    - {kubernetesSDConfigs: [{role: Pod, selectors: [{role: Pod, label: 'a in b'}]}]}
    - {kubernetesSDConfigs: [{role: Pod, selectors: [{role: Pod, field: 'x'}]}]}
    - {kubernetesSDConfigs: [{role: Pod, apiServer: 'https://a', namespaces: {ownNamespace: true}}]}
    - {}
consul:
  versions: [v2.45.0, v3.5.0, v3.16.0]
  ScrapeConfig:
    staticConfigs: null
    consulSDConfigs:
      - server: consul:8500
        pathPrefix: /c
        tokenRef: {name: credentials, key: token}
        datacenter: dc
        namespace: ns
        partition: p
        scheme: HTTPS
        services: [b, a]
        tags: [d, c]
        tagSeparator: ';'
        nodeMeta: {b: '1', a: '2'}
        allowStale: true
        refreshInterval: 1m
        followRedirects: true
        enableHTTP2: true
        tlsConfig: {serverName: x}
      - {server: consul}
consul that is too new:
  versions: [v2.40.0, v2.44.0, v2.55.0]
  ScrapeConfig:
    - {consulSDConfigs: [{server: a, pathPrefix: /a}]}
    - {consulSDConfigs: [{server: a, namespace: a}]}
    - {consulSDConfigs: [{server: a, filter: a}]}
consul with a filter:
  ScrapeConfig: {consulSDConfigs: [{server: a, filter: 'Service == "x"'}]}
dns:
  versions: [v2.49.0, v3.5.0, v3.16.0]
  ScrapeConfig:
    staticConfigs: null
    dnsSDConfigs: [{names: [b, a]}, {names: [a], type: A, port: 9100, refreshInterval: 1m}, {names: [a], type: MX, port: 1}, {names: [a], type: NS, port: 1}, {names: [a], type: SRV}]
dns records that are too new:
  versions: [v2.48.0]
  ScrapeConfig: [{dnsSDConfigs: [{names: [a], type: NS, port: 1}]}, {}]
dns without a port:
  ScrapeConfig: [{dnsSDConfigs: [{names: [a], type: A}]}, {}]
ec2:
  versions: [v2.40.0, v2.41.0]
  ScrapeConfig:
    staticConfigs: null
    ec2SDConfigs:
      - region: eu
        accessKey: {name: credentials, key: id}
        secretKey: {name: credentials, key: secret}
        roleARN: r
        port: 1
        refreshInterval: 1m
        filters: [{name: b, values: ['1', '2']}, {name: a, values: [x]}]
        followRedirects: true
        enableHTTP2: true
        tlsConfig: {serverName: x}
        proxyUrl: http://proxy:3128
      - {region: us}
ec2 without a region:
  versions: [v3.13.0, v3.14.0]
  ScrapeConfig: {ec2SDConfigs: [{}], lightSailSDConfigs: [{}]}
azure:
  ScrapeConfig:
    staticConfigs: null
    azureSDConfigs:
      - {subscriptionID: s, environment: AzurePublicCloud, authenticationMethod: OAuth, tenantID: t, clientID: c, clientSecret: {name: credentials, key: secret}, resourceGroup: g, refreshInterval: 1m, port: 1}
      - {subscriptionID: s, authenticationMethod: ManagedIdentity}
      - {subscriptionID: s, authenticationMethod: SDK}
azure that cannot be:
  versions: [v2.40.0, v3.5.0, v3.16.0]
  ScrapeConfig:
    - {azureSDConfigs: [{subscriptionID: s}]}
    - {azureSDConfigs: [{subscriptionID: s, authenticationMethod: SDK}]}
    - {azureSDConfigs: [{subscriptionID: s, authenticationMethod: ManagedIdentity, resourceGroup: g}]}
gce:
  ScrapeConfig: {staticConfigs: null, gceSDConfigs: [{project: p, zone: z, filter: f, refreshInterval: 1m, port: 1, tagSeparator: ;}, {project: p, zone: z}]}
openstack:
  versions: [v3.1.0, v3.2.0]
  ScrapeConfig:
    - staticConfigs: null
      openstackSDConfigs:
        - role: Instance
          region: r
          identityEndpoint: http://a
          username: u
          userid: i
          password: {name: credentials, key: password}
          domainName: d
          domainID: di
          projectName: p
          projectID: pi
          applicationCredentialName: acn
          applicationCredentialId: aci
          applicationCredentialSecret: {name: credentials, key: secret}
          allTenants: true
          refreshInterval: 1m
          port: 1
          availability: Public
          tlsConfig: {serverName: x}
        - {role: Hypervisor, region: r}
    - {openstackSDConfigs: [{role: LoadBalancer, region: r}]}
digital ocean:
  ScrapeConfig: {staticConfigs: null, digitalOceanSDConfigs: [{authorization: {credentials: {name: credentials, key: token}}, port: 1, refreshInterval: 1m, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}, proxyUrl: http://proxy:3128}, {}]}
kuma:
  ScrapeConfig: {staticConfigs: null, kumaSDConfigs: [{server: 'http://a', refreshInterval: 1m, fetchTimeout: 2m, clientID: c, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}}, {server: 'http://b', basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}}]}
kuma without a host:
  ScrapeConfig: [{kumaSDConfigs: [{server: 'http:///a'}]}, {}]
eureka:
  ScrapeConfig: {staticConfigs: null, eurekaSDConfigs: [{server: 'http://a', refreshInterval: 1m, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}}]}
docker:
  versions: [v2.54.0, v2.54.1]
  ScrapeConfig: {staticConfigs: null, dockerSDConfigs: [{host: 'unix:///var/run/docker.sock', port: 1, hostNetworkingHost: h, matchFirstNetwork: true, filters: [{name: b, values: ['1']}, {name: a, values: [x]}], refreshInterval: 1m, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}}]}
docker swarm:
  ScrapeConfig: {staticConfigs: null, dockerSwarmSDConfigs: [{host: 'http://a', role: Tasks, port: 1, filters: [{name: b, values: ['1']}], refreshInterval: 1m, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}}]}
linode:
  ScrapeConfig: {staticConfigs: null, linodeSDConfigs: [{region: r, port: 1, tagSeparator: ;, refreshInterval: 1m, followRedirects: true, enableHTTP2: true, authorization: {credentials: {name: credentials, key: token}}}]}
hetzner:
  versions: [v3.4.0, v3.5.0, v3.16.0]
  ScrapeConfig: {staticConfigs: null, hetznerSDConfigs: [{role: Hcloud, port: 1, labelSelector: a=b, refreshInterval: 1m, followRedirects: true, enableHTTP2: true, authorization: {credentials: {name: credentials, key: token}}}]}
nomad:
  ScrapeConfig: {staticConfigs: null, nomadSDConfigs: [{server: 'http://a', allowStale: true, namespace: n, region: r, tagSeparator: ;, refreshInterval: 1m, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}}]}
puppetdb:
  ScrapeConfig: {staticConfigs: null, puppetDBSDConfigs: [{url: 'https://a', query: 'resources { }', includeParameters: true, port: 1, refreshInterval: 1m, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}}]}
lightsail:
  ScrapeConfig: {staticConfigs: null, lightSailSDConfigs: [{region: r, endpoint: e, port: 1, accessKey: {name: credentials, key: id}, secretKey: {name: credentials, key: secret}, roleARN: a, refreshInterval: 1m, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}}]}
ovhcloud:
  ScrapeConfig: {staticConfigs: null, ovhcloudSDConfigs: [{applicationKey: a, applicationSecret: {name: credentials, key: secret}, consumerKey: {name: credentials, key: token}, service: VPS, endpoint: ovh-eu, refreshInterval: 1m}, {applicationKey: a, applicationSecret: {name: credentials, key: secret}, consumerKey: {name: credentials, key: token}, service: DedicatedServer}]}
scaleway:
  ScrapeConfig: {staticConfigs: null, scalewaySDConfigs: [{accessKey: SCW00000000000000000, secretKey: {name: credentials, key: uuid}, projectID: 00000000-0000-0000-0000-000000000000, role: Baremetal, port: 1, apiURL: 'http://a', zone: fr-par-1, nameFilter: n, tagsFilter: [b, a], refreshInterval: 1m, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}}]}
ionos:
  ScrapeConfig: {staticConfigs: null, ionosSDConfigs: [{datacenterID: d, authorization: {credentials: {name: credentials, key: token}}, port: 1, refreshInterval: 1m, followRedirects: true, enableHTTP2: true, tlsConfig: {serverName: x}}]}
body size:
  versions: [v2.40.0, v3.16.0]
  ScrapeConfig: {bodySizeLimit: 7MB}
body size with an enforced limit:
  Prometheus: {enforcedBodySizeLimit: 70MB}
  ScrapeConfig: [{bodySizeLimit: 69MB}, {bodySizeLimit: 71MB}, {bodySizeLimit: '0'}]
consul with a health filter:
  versions: [v3.10.0, v3.11.0, v3.11.1, v3.11.2, v3.16.0]
  ScrapeConfig: [{scheme: https, consulSDConfigs: [{server: a, scheme: https, healthFilter: 'Service.Port == 80'}]}, {}]
azure with a workload identity:
  versions: [v3.10.0, v3.11.0, v3.16.0]
  ScrapeConfig: [{azureSDConfigs: [{subscriptionID: s, authenticationMethod: WorkloadIdentity}]}, {}]
label names in utf8:
  versions: [v2.55.0, v3.0.0]
  ScrapeConfig: &utf8
    - {staticConfigs: [{targets: [a], labels: {a.b: c}}]}
    - {nameValidationScheme: Legacy, staticConfigs: [{targets: [a], labels: {a.b: c}}]}
    - {nameValidationScheme: Legacy, relabelings: [{targetLabel: a.b, replacement: c}]}
    - {nameValidationScheme: UTF8, relabelings: [{targetLabel: a.b, replacement: c}]}
label names in utf8 by job:
  ScrapeConfig: *utf8
label names in utf8 with legacy names:
  Prometheus: {nameValidationScheme: Legacy}
  ScrapeConfig: *utf8
legacy names:
  versions: [v3.5.0, v3.14.0]
  ScrapeConfig: {nameValidationScheme: Legacy}
