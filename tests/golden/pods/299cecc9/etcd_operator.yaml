# Frozen inputs by case. etcd_operator.jsonl is what this release planned for them.
defaults:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: small}
  spec: {version: 3.6.16}
options:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: shared}
  spec:
    version: 3.7.3
    commonMetadata:
      labels: {team: platform}
      annotations: {example.com/owner: platform}
    auth:
      allowedNamespaces:
      - name: shop
        permissions:
        - {key: /shop/, prefix: true, access: ReadWrite}
    rehearsal: {beforeUpgrade: true}
    service: {type: LoadBalancer, externalTrafficPolicy: Local}
backups:
- apiVersion: v1
  kind: Secret
  metadata: {name: s3}
  stringData: {access-key: a, secret-key: b}
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: orders}
  spec:
    version: 3.6.16
    storage: {size: 1Gi}
    snapshots:
    - name: hourly
      schedule: '@hourly'
      continuous: true
      drill: '@daily'
      destination: {bucket: backups, secretName: s3}
      copy:
        schedule: '@daily'
        destination:
          gcs: {bucket: offsite}
optional-restore:
- apiVersion: v1
  kind: Secret
  metadata: {name: s3}
  stringData: {access-key: a, secret-key: b}
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: example}
  spec:
    size: 3
    version: 3.6.16
    storage: {size: 1Gi}
    restoreFrom: {optional: true}
    snapshots:
    - name: hourly
      schedule: '@hourly'
      continuous: true
      destination: {bucket: backups, secretName: s3}
class-backups:
- apiVersion: data.triad.dev/v1
  kind: EtcdClass
  metadata: {name: standard}
  spec:
    defaults:
      version: 3.6.16
      snapshots:
      - {name: hourly, schedule: '@hourly', continuous: true}
    backups:
      destination: {bucket: backups, endpoint: 'https://minio.example.com', sts: {secretName: admin}}
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: db}
  spec: {className: standard}
