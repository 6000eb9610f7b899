# Frozen inputs by case. prom_operator.jsonl is what this release planned for them.
defaults:
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata: {name: main}
  spec: {}
backups:
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata: {name: main}
  spec:
    replicas: 2
    enableAdminAPI: true
    storage: &storage
      volumeClaimTemplate:
        spec:
          resources:
            requests: {storage: 50Gi}
- apiVersion: data.triad.dev/v1
  kind: PrometheusSnapshot
  metadata: {name: nightly}
  spec:
    prometheusName: main
    schedule: '@daily'
    format: Incremental
    drill: '@weekly'
    destination:
      gcs: {bucket: backups}
    copy:
      schedule: '@daily'
      destination:
        gcs: {bucket: offsite}
schedule-without-admin-api:
- apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  metadata: {name: main}
  spec: {storage: *storage}
- apiVersion: data.triad.dev/v1
  kind: PrometheusSnapshot
  metadata: {name: nightly}
  spec:
    prometheusName: main
    schedule: '@daily'
    destination:
      gcs: {bucket: backups}
agent:
- apiVersion: monitoring.coreos.com/v1alpha1
  kind: PrometheusAgent
  metadata: {name: edge}
  spec:
    remoteWrite:
    - url: https://metrics.example.com/write
alertmanager:
- apiVersion: monitoring.coreos.com/v1
  kind: Alertmanager
  metadata: {name: main}
  spec: {replicas: 2}
thanos-ruler:
- apiVersion: monitoring.coreos.com/v1
  kind: ThanosRuler
  metadata: {name: main}
  spec:
    queryEndpoints: ['query.example.com:10902']
