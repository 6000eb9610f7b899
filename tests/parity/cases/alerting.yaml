# Where alerts go.
plain:
  versions: [v2.30.0, v3.5.0, v3.16.0]
  Prometheus: {alerting: {alertmanagers: [{name: main, port: web}]}}
port by number:
  Prometheus: {alerting: {alertmanagers: [{name: main, namespace: monitoring, port: 9093}]}}
endpoint slices:
  Prometheus: {serviceDiscoveryRole: EndpointSlice, alerting: {alertmanagers: [{name: main, port: web}]}}
every field:
  versions: [v2.30.0, v2.34.0, v2.50.0, v2.51.0, v3.5.0, v3.16.0]
  Prometheus:
    alerting:
      alertmanagers:
        - name: main
          namespace: monitoring
          port: web
          scheme: https
          pathPrefix: /am
          apiVersion: V2
          timeout: 5s
          enableHttp2: false
          proxyUrl: http://proxy:3128
          tlsConfig: {caFile: /ca, insecureSkipVerify: true}
          relabelings: [{sourceLabels: [a], targetLabel: b}]
          alertRelabelings: [{sourceLabels: [c], targetLabel: d}]
api version 1:
  versions: [v2.55.0, v3.5.0, v3.16.0]
  Prometheus: {alerting: {alertmanagers: [{name: main, port: web, apiVersion: v1}]}}
credentials:
  versions: [v2.30.0, v2.47.0, v2.48.0, v3.5.0, v3.16.0]
  Prometheus:
    alerting:
      alertmanagers:
        - {name: a, port: web, basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}}
        - {name: b, port: web, bearerTokenFile: /token}
        - {name: c, port: web, authorization: {credentials: {name: credentials, key: token}}}
        - {name: d, port: web, sigv4: {region: eu, accessKey: {name: credentials, key: id}, secretKey: {name: credentials, key: secret}, profile: p, roleArn: r}}
        - {name: e, port: web, sigv4: {}}
two credentials:
  Prometheus:
    alerting: {alertmanagers: [{name: a, port: web, bearerTokenFile: /token, sigv4: {}}]}
no alertmanagers:
  Prometheus: {alerting: {alertmanagers: []}}
api server elsewhere:
  Prometheus:
    apiserverConfig: {host: 'https://api:6443'}
    alerting: {alertmanagers: [{name: main, port: web}]}
scheme in upper case:
  Prometheus: {alerting: {alertmanagers: [{name: a, port: web, scheme: HTTPS}]}}
assumed role:
  versions: [v2.53.0, v2.54.0, v3.10.0, v3.11.0]
  Prometheus:
    alerting: {alertmanagers: [{name: a, port: web, sigv4: {region: eu, roleArn: r, externalId: x, useFIPSSTSEndpoint: true}}]}
