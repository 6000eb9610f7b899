image:
  repository: ""
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []
registryMirror: ""
watchNamespaces: []
etcd:
  enabled: true
elasticsearch:
  enabled: true
prometheus:
  enabled: true
userRoles:
  enabled: true
