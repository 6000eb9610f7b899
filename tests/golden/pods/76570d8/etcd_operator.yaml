# Frozen inputs by case. etcd_operator.jsonl is what this release planned for them.
small-volume:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: small}
  spec:
    version: 3.6.16
    storage: {size: 400Mi}
continuous:
- apiVersion: v1
  kind: Secret
  metadata: {name: s3}
  stringData: {access-key: a, secret-key: b}
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: orders, uid: orders}
  spec:
    version: 3.5.35
    etcd: {maxRequest: 48Mi}
    tls: {mode: Own, plaintextClients: Allow}
    service: {type: LoadBalancer}
    jobs:
      activeDeadlineSeconds: 1800
      podTemplate:
        spec:
          nodeSelector: {pool: batch}
    snapshots:
    - name: hourly
      schedule: '@hourly'
      timeZone: Europe/Berlin
      continuous: true
      retention: {maxAge: 7d}
      destination:
        bucket: backups
        secretName: s3
        encryption: {algorithm: 'aws:kms', kmsKeyId: alias/backups}
# Without a cluster no member responds, so only a streamer that exists already is planned.
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: orders-stream-hourly
    uid: streamer
    labels:
      app.kubernetes.io/name: etcd-stream
      app.kubernetes.io/instance: orders
      app.kubernetes.io/managed-by: etcd-operator
      triad.dev/kind: EtcdCluster.data.triad.dev
      triad.dev/schedule: hourly
    ownerReferences:
    - {apiVersion: data.triad.dev/v1, kind: EtcdCluster, name: orders, uid: orders, controller: true}
point-in-time:
- apiVersion: data.triad.dev/v1
  kind: EtcdCluster
  metadata: {name: restored}
  spec:
    version: 3.7.3
    storage: {ephemeral: true}
    auth: {passwordLogin: false}
    restoreFrom:
      toRevision: 48210
      timeline: 1-9f2c1a
      destination:
        bucket: backups
        prefix: default/orders
        serviceAccountName: backups
        webIdentity: {roleArn: 'arn:aws:iam::111122223333:role/backups'}
legacy:
- apiVersion: etcd.coreos.com/v1beta1
  kind: Cluster
  metadata: {name: legacy}
  spec:
    size: 3
    version: 3.4.23
    baseImage: registry.example.com/etcd
    pod: {automountServiceAccountToken: true}
