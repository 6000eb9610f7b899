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
    commonMetadata:
      labels: {team: search}
      annotations: {example.com/owner: search}
    rehearsal: {beforeUpgrade: true}
    exporter: {}
    kibana: {}
    nodeSets:
    - name: all
      count: 3
      nodeAttributes:
      - {name: zone, nodeLabel: topology.kubernetes.io/zone}
backups:
- apiVersion: v1
  kind: Secret
  metadata: {name: s3}
  stringData: {access-key: a, secret-key: b}
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: logs}
  spec:
    version: 8.19.0
    nodeSets:
    - {name: all, count: 3}
    snapshots:
    - name: nightly
      schedule: '@daily'
      drill: '@weekly'
      destination: {bucket: backups, secretName: s3}
      copy:
        schedule: '@daily'
        destination: {bucket: offsite, secretName: s3}
opensearch-without-region:
- apiVersion: v1
  kind: Secret
  metadata: {name: s3}
  stringData: {access-key: a, secret-key: b}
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
      destination: {bucket: backups, secretName: s3}
