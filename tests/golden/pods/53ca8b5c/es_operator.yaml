# Frozen inputs by case. es_operator.jsonl is what this release planned for them.
defaults:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: logs}
  spec:
    version: 8.19.0
    nodeSets:
    - {name: default, count: 1}
options:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: shop}
  spec:
    version: 9.2.0
    clusterName: production
    failureDetection: Fast
    tls: {plainHTTP: true}
    exporter: {}
    kibana: {replicas: 2}
    nodeSets:
    - {name: all, count: 3}
backup-volume:
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: backups}
  spec:
    accessModes: [ReadWriteMany]
  status: {phase: Bound}
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: search}
  spec:
    distribution: opensearch
    version: 2.19.6
    nodeSets:
    - {name: all, count: 3}
    snapshots:
    - name: nightly
      schedule: '@daily'
      destination:
        volume: {claimName: backups}
