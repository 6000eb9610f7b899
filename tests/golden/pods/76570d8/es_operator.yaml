# Frozen inputs by case. es_operator.jsonl is what this release planned for them.
small:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: logs}
  spec:
    version: 8.19.0
    nodeSets:
    - {name: default, count: 1}
web-identity:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: shop}
  spec:
    version: 9.2.0
    restartedAt: '2026-01-31T12:00:00Z'
    kibana:
      config: {server.publicBaseUrl: 'https://kibana.example.com'}
      resources:
        limits: {memory: 2Gi}
    jobs: {activeDeadlineSeconds: 1800}
    nodeSets:
    - {name: all, count: 3}
    snapshots:
    - name: nightly
      schedule: '@daily'
      timeZone: Europe/Berlin
      destination:
        bucket: backups
        encryption: {algorithm: AES256}
        webIdentity: {roleArn: 'arn:aws:iam::111122223333:role/backups'}
opensearch:
- apiVersion: data.triad.dev/v1
  kind: ElasticsearchCluster
  metadata: {name: search}
  spec:
    distribution: opensearch
    version: 2.19.6
    nodeSets:
    - {name: all, count: 3}
legacy:
- apiVersion: enterprises.upmc.com/v1
  kind: ElasticsearchCluster
  metadata: {name: dev}
  spec: {client-node-replicas: 1, master-node-replicas: 1, data-node-replicas: 1, data-volume-size: 10Gi}
