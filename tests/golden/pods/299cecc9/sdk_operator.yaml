# Frozen inputs by case. sdk_operator.jsonl is what this release planned for them.
schedule:
- apiVersion: example.triad.dev/v1
  kind: StoreCluster
  metadata: {name: db, uid: db}
  spec:
    size: 3
    version: '1.0'
    commonMetadata:
      labels: {team: storage}
    rehearsal: {beforeUpgrade: true}
    service: {type: NodePort}
    snapshots:
    - name: nightly
      schedule: '@daily'
      destination: {bucket: backups}
      copy:
        schedule: '@daily'
        destination: {bucket: offsite}
# The StatefulSet is planned only once these exist.
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: db-state
    resourceVersion: '1'
    labels: &labels
      app.kubernetes.io/name: storecluster
      app.kubernetes.io/instance: db
      app.kubernetes.io/managed-by: store-operator
      triad.dev/kind: StoreCluster.example.triad.dev
    ownerReferences: &owners
    - {apiVersion: example.triad.dev/v1, kind: StoreCluster, name: db, uid: db, controller: true}
  data: {BOOTSTRAP: ''}
- apiVersion: v1
  kind: Secret
  metadata:
    name: db-member-tls
    labels: *labels
    ownerReferences: *owners
    annotations: {triad.dev/not-after: '2100-01-01T00:00:00Z', triad.dev/fingerprint: abc, triad.dev/trust-revision: '1'}
