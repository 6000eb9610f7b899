# Frozen inputs by case. etcd_operator.jsonl is what this release planned for them.
defaults:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: small}
  spec: {version: 3.6.16}
oldest:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: old}
  spec:
    version: 3.4.23
    tls: {mode: Disabled}
    storage: {size: 400Mi, maxSize: 4Gi, whenDeleted: Delete}
destinations:
- apiVersion: v1
  kind: Secret
  metadata: {name: keys}
  stringData: {key.txt: unused}
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: orders}
  spec:
    version: 3.5.35
    snapshots:
    - name: azure
      schedule: '@hourly'
      drill: '@daily'
      destination:
        azure: {account: company, container: backups}
        clientEncryption: {secretName: keys}
    - name: google
      schedule: '@daily'
      destination:
        gcs: {bucket: backups}
standby:
- apiVersion: v1
  kind: Secret
  metadata: {name: s3}
  stringData: {access-key: a, secret-key: b}
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: standby}
  spec:
    version: 3.6.16
    standby:
      destination: {bucket: backups, prefix: default/orders, secretName: s3}
encrypted-restore:
- apiVersion: v1
  kind: Secret
  metadata: {name: keys}
  stringData: {key.txt: unused}
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: restored}
  spec:
    version: 3.7.3
    storage: {ephemeral: true}
    restoreFrom:
      destination:
        gcs: {bucket: backups}
        prefix: default/orders
        clientEncryption: {secretName: keys}
