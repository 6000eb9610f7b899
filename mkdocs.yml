# The manual. `make site` builds it with Zensical, and `make site-serve` serves it.
# Both first copy this file and the converted pages to .out/ (tests/site), so these two folders are in there.
docs_dir: site-source
site_dir: site

site_name: triad
site_description: Kubernetes operators for etcd, Elasticsearch and Prometheus
use_directory_urls: false
extra_css: [stylesheets/manual.css]

theme:
  font: false # Web fonts would come from another host.
  icon: {logo: material/triangle-outline}
  favicon: images/favicon.svg
  features:
    - content.code.copy
    - navigation.footer
    - navigation.prune
    - navigation.tabs
    - search.highlight
    - toc.follow
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to the dark theme}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to the light theme}

plugins:
  - search:
      # Also split at dots and slashes, so that `maxSize` finds `spec.storage.maxSize`.
      separator: '[\s\-,:=\[\]()"/]+|\.(?!\d)'

markdown_extensions:
  - attr_list
  - sane_lists
  - tables
  - toc: {permalink: true, toc_depth: 3}
  - pymdownx.escapeall
  - pymdownx.highlight
  - pymdownx.superfences
  - tests.site.wrapping:FieldNames

# A path under repository/ is a file outside docs/ that some page links to.
nav:
  - Start:
      - Overview: README.md
      - Quickstart: quickstart.md
      - Installation: installation.md
      - Helm and kustomize: helm.md
      - OpenShift: openshift.md
      - Connect an application: connect.md
  - Emergencies:
      - etcd has lost its quorum: emergencies/etcd-quorum.md
      - A red Elasticsearch cluster after a dead disk: emergencies/elasticsearch-red.md
      - Prometheus has lost its data: emergencies/prometheus-data.md
      - A PVC is Terminating: emergencies/pvc-terminating.md
      - Respond to an alert: runbooks.md
      - Respond to an application's alert: application-runbooks.md
      - Troubleshoot: troubleshooting.md
  - etcd:
      - Create a cluster: etcd/clusters.md
      - Operate:
          - Scale: etcd/scaling.md
          - Upgrade or downgrade: etcd/upgrades.md
          - Requests during an upgrade: etcd/mixed-versions.md
          - Compact and defragment: etcd/maintenance.md
      - Secure:
          - Configure TLS: etcd/tls.md
          - Turn TLS on: etcd/enable-tls.md
          - Manage users and roles: etcd/authentication.md
      - Back up and recover:
          - Back up: etcd/backup.md
          - Restore: etcd/restore.md
          - Back up continuously: etcd/continuous-backup.md
          - Undo a deletion: etcd/undo.md
          - Recover to a point in time: etcd/point-in-time-recovery.md
          - Run a standby: etcd/standby.md
      - Failure modes: etcd/failure-modes.md
  - Elasticsearch:
      - Create a cluster: elasticsearch/clusters.md
      - Operate:
          - Scale: elasticsearch/scaling.md
          - Zones: elasticsearch/zones.md
          - Upgrade: elasticsearch/upgrades.md
          - Manage settings and templates: elasticsearch/configuration.md
          - Collect metrics: elasticsearch/metrics.md
          - Run Kibana: elasticsearch/kibana.md
          - Run OpenSearch: elasticsearch/opensearch.md
      - Secure:
          - Configure TLS: elasticsearch/tls.md
          - Manage users and access: elasticsearch/authentication.md
          - Give applications users: elasticsearch/users.md
      - Back up and recover:
          - Back up: elasticsearch/backup.md
          - Restore: elasticsearch/restore.md
          - Recovery: elasticsearch/recovery.md
          - Give nodes access to S3: elasticsearch/s3-access.md
          - Use other repositories: elasticsearch/repositories.md
      - Failure modes: elasticsearch/failure-modes.md
  - Prometheus:
      - Run a server: prometheus/servers.md
      - Configure:
          - Scrape targets: prometheus/scraping.md
          - Scrape kubelets: prometheus/kubelets.md
          - Troubleshoot rules: prometheus/rules.md
          - Send alerts: prometheus/alerting.md
          - Configure TLS: prometheus/tls.md
          - Set the operator's flags: prometheus/flags.md
      - Operate:
          - Scale: prometheus/scaling.md
          - Upgrade: prometheus/upgrades.md
          - Survive node drains: prometheus/disruption-budgets.md
      - Back up and recover:
          - Back up: prometheus/backup.md
          - Restore: prometheus/restore.md
          - Snapshot formats: prometheus/snapshot-format.md
      - Failure modes: prometheus/failure-modes.md
  - Backup and recovery:
      - Choose a destination: destinations.md
      - Destinations:
          - S3: s3.md
          - Azure: azure.md
          - Google Cloud: google-cloud.md
          - Volumes: backup-volumes.md
      - Encrypt backups: encryption.md
      - Back up many teams: class-backups.md
      - Back up and restore: cli/backups.md
      - Verify, copy and download: cli/verify-copy-download.md
      - Work with a copy: copies.md
      - Recover a lost cluster: disaster-recovery.md
      - The life of a database: lifecycle.md
      - Retire a cluster or a team: retirement.md
      - Change where backups go: backup-locations.md
      - Prove recoverability: recoverability.md
      - Configure Jobs: jobs.md
  - Operate:
      - One cluster:
          - Keep data safe: data-safety.md
          - Manage application users: users.md
          - Connect from outside Kubernetes: external-access.md
          - Share and rotate a cluster's CA: certificate-authority.md
          - Change CPU and memory: resize.md
          - Let volumes grow: volume-growth.md
          - Move volumes: volume-moves.md
          - Rehearse an upgrade: rehearsal.md
          - Roll out an edit of a class: class-rollouts.md
          - Set a maintenance window: maintenance-windows.md
          - Hibernate a cluster: hibernation.md
          - Rebalance pods: rebalancing.md
          - Combine operations: operations.md
      - A fleet:
          - Set defaults and limits in a class: classes.md
          - Install alerts and dashboards: monitoring.md
          - Give teams access: security.md
          - Allow network traffic: network-policies.md
          - Run under quotas and policies: policies.md
          - Label the generated objects: labels.md
          - Upgrade the operators: upgrading.md
          - Changelog: repository/CHANGELOG.md
  - CLI and GitOps:
      - Install and use triad: cli/README.md
      - See the state of clusters: cli/status.md
      - Deploy from Git: gitops.md
      - Preview changes:
          - Preview a change: cli/plan.md
          - Check pull requests: cli/pull-requests.md
          - Render a GitOps repository: cli/rendering.md
          - What a plan does not check: cli/not-checked.md
          - Manifest files: cli/input.md
      - Restart or pause: cli/restart.md
      - Connect a client: cli/connect.md
      - Check and report: cli/doctor.md
      - Use a kubeconfig: kubeconfig.md
  - Migrate:
      - Choose a procedure: migrating.md
      - etcd:
          - Import a running cluster: etcd/import.md
          - Import from Bitnami's chart: etcd/import-bitnami.md
          - Import a snapshot file: etcd/import-snapshot.md
          - Use the legacy APIs: etcd/legacy-apis.md
      - Elasticsearch:
          - Take over a running cluster: elasticsearch/takeover.md
          - Remove the source of a takeover: elasticsearch/remove-source.md
          - Certificates after a takeover: elasticsearch/takeover-certificates.md
          - Use the legacy API: elasticsearch/legacy-api.md
      - Prometheus:
          - Replace prometheus-operator: prometheus/migration.md
          - Install kube-prometheus-stack: prometheus/kube-prometheus-stack.md
          - Differences: prometheus/differences.md
          - Ignored fields: prometheus/ignored-fields.md
  - Write an operator:
      - Overview: sdk/README.md
      - "Tutorial: PostgreSQL": sdk/tutorial.md
      - Run the example: repository/deploy/examples/postgres/README.md
      - Recover an application: sdk/recovery.md
      - Add rehearsals: sdk/rehearsal.md
      - Build on the engine: sdk/engine.md
      - Test an operator: sdk/testing.md
  - Limits:
      - Limits: limits.md
      - What is tested: compatibility.md
      - Benchmarks: benchmarks.md
      - Roadmap: roadmap.md
  - Reference:
      - etcd API: reference/etcd-api.md
      - Elasticsearch API: reference/elasticsearch-api.md
      - Prometheus API: reference/prometheus-api.md
      - Conditions and events: reference/conditions.md
      - Labels and annotations: reference/annotations.md
      - Operations: reference/operations.md
      - Metrics: reference/metrics.md
      - The triad command: reference/triad.md
      - Operator commands: reference/cli.md
      - Output of the commands: reference/output.md
      - Helm values: reference/helm-values.md
      - Steps that can delete data: reference/safeguards.md
      - Differences in the Prometheus configuration: reference/prometheus-differences.md
      - SDK: reference/sdk.md
      - The conformance suite: reference/conformance.md
      - Stored formats: stored-formats.md
      - Continuous backup format: etcd/stream-format.md
      - Glossary: glossary.md
  - Develop:
      - Contribute: repository/CONTRIBUTING.md
      - Architecture: development/architecture.md
      - Code map: development/code-map.md
      - Design decisions: development/decisions.md
      - Test and release: development/testing.md
      - Random histories: development/histories.md
      - The local cluster: repository/deploy/local/README.md
