# How a request is made: TLS, credentials, proxies.
basic auth:
  ServiceMonitor:
    endpoints: [{port: web, basicAuth: {username: {name: credentials, key: user}, password: {name: credentials, key: password}}}]
basic auth without a password:
  ServiceMonitor: [{endpoints: [{port: web, basicAuth: {username: {name: credentials, key: user}}}]}, {}]
authorization:
  versions: [v2.26.0, v3.5.0]
  ServiceMonitor:
    endpoints: [{port: web, authorization: {credentials: {name: credentials, key: token}}}]
authorization of a type:
  ServiceMonitor:
    - endpoints: [{port: web, authorization: {type: ApiKey, credentials: {name: credentials, key: token}}}]
    - endpoints: [{port: web, authorization: {type: basic, credentials: {name: credentials, key: token}}}]
authorization without credentials:
  ServiceMonitor: {endpoints: [{port: web, authorization: {type: Bearer}}]}
bearer tokens:
  ServiceMonitor:
    - endpoints: [{port: web, bearerTokenSecret: {name: credentials, key: token}}]
    - endpoints: [{port: web, bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token}]
    - endpoints: [{port: web, bearerTokenSecret: {name: '', key: ''}}]
oauth2:
  versions: [v2.26.0, v2.27.0, v2.43.0, v3.5.0]
  ServiceMonitor:
    endpoints:
      - port: web
        oauth2:
          clientId: {configMap: {name: settings, key: id}}
          clientSecret: {name: credentials, key: secret}
          tokenUrl: https://example.com/token
          scopes: [b, a]
          endpointParams: {z: '1', a: '2'}
          proxyUrl: http://proxy:3128
          noProxy: example.org
          proxyConnectHeader: {X-A: [{name: credentials, key: token}]}
          tlsConfig: {ca: {secret: {name: credentials, key: ca}}, insecureSkipVerify: false, minVersion: TLS12}
tls with files from references:
  ServiceMonitor:
    endpoints:
      - port: web
        scheme: https
        tlsConfig:
          ca: {configMap: {name: settings, key: ca}}
          cert: {secret: {name: credentials, key: cert}}
          keySecret: {name: credentials, key: key}
          serverName: example.com
          insecureSkipVerify: true
tls with files of the container:
  ServiceMonitor:
    endpoints: [{port: web, tlsConfig: {caFile: /a, certFile: /b, keyFile: /c}}]
tls versions:
  versions: [v2.34.0, v2.35.0, v2.41.0]
  ServiceMonitor:
    endpoints: [{port: web, tlsConfig: {minVersion: TLS11, maxVersion: TLS13}}]
every tls version:
  ServiceMonitor:
    endpoints:
      - {port: web, tlsConfig: {minVersion: TLS10, maxVersion: TLS10}}
      - {port: web, tlsConfig: {minVersion: TLS11, maxVersion: TLS11}}
      - {port: web, tlsConfig: {minVersion: TLS12, maxVersion: TLS12}}
      - {port: web, tlsConfig: {minVersion: TLS13, maxVersion: TLS13}}
tls that says nothing:
  ServiceMonitor: {endpoints: [{port: web, tlsConfig: {}}]}
tls that cannot be:
  ServiceMonitor:
    - endpoints: [{port: web, tlsConfig: {ca: {secret: {name: credentials, key: ca}}, caFile: /a}}]
    - endpoints: [{port: web, tlsConfig: {cert: {secret: {name: credentials, key: cert}}}}]
    - endpoints: [{port: web, tlsConfig: {keySecret: {name: credentials, key: key}}}]
    - endpoints: [{port: web, tlsConfig: {ca: {secret: {name: credentials, key: token}}}}]
    - endpoints: [{port: web, tlsConfig: {cert: {secret: {name: credentials, key: ca}}, keySecret: {name: credentials, key: key}}}]
    - endpoints: [{port: web, tlsConfig: {minVersion: TLS13, maxVersion: TLS12}}]
    - endpoints: [{port: web, tlsConfig: {ca: {secret: {name: credentials, key: ca}, configMap: {name: settings, key: ca}}}}]
    - {}
missing references:
  ServiceMonitor:
    - endpoints: [{port: web, basicAuth: {username: {name: nobody, key: user}, password: {name: nobody, key: password}}}]
    - endpoints: [{port: web, authorization: {credentials: {name: credentials, key: missing}}}]
    - endpoints: [{port: web, tlsConfig: {ca: {configMap: {name: settings, key: missing}}}}]
    - {}
proxies:
  versions: [v2.42.0, v2.43.0]
  ServiceMonitor:
    endpoints:
      - {port: web, proxyUrl: http://proxy:3128, noProxy: example.com, proxyConnectHeader: {X-B: [{name: credentials, key: token}], X-A: [{name: credentials, key: user}]}}
      - {port: web, proxyFromEnvironment: true}
files denied:
  Prometheus: {arbitraryFSAccessThroughSMs: {deny: true}}
  ServiceMonitor:
    - endpoints: [{port: web, bearerTokenFile: /x}]
    - endpoints: [{port: web, tlsConfig: {caFile: /x}}]
    - endpoints: [{port: web, tlsConfig: {ca: {secret: {name: credentials, key: ca}}}}]
