- name: a certificate with a lifetime of six hours, renewed after its expiry
  series:
    triad_certificate_warning_timestamp_seconds{$etcd}: 600x75 22500x5
    triad_certificate_expiry_timestamp_seconds{$etcd}: 4200x75 26100x5
  firing: {14m: [], 15m: [CertificateExpiring], 69m: [CertificateExpiring, CertificateExpiring], 80m: []}
  details:
    - eval_time: 15m
      alertname: CertificateExpiring
      exp_alerts:
        - exp_labels: {severity: warning, kind: EtcdCluster.data.triad.dev, namespace: shop, name: db}
          exp_annotations:
            summary: A certificate of shop/db is valid only until 1970-01-01 01:10:00 +0000 UTC
            description: Renew it if you provide it. Otherwise run triad status to see what blocks its renewal.

- name: the deadline for clients comes within 30 days
  series:
    triad_resource_condition{$etcd, type="ClientRestartRequired", status="True", problem="true"}: 1x40
    triad_client_restart_deadline_timestamp_seconds{$etcd}: 2593800x40
  firing: {30m: [], 40m: [ClientRestartRequired]}
  details:
    - eval_time: 40m
      alertname: ClientRestartRequired
      exp_alerts:
        - exp_labels: {severity: warning, kind: EtcdCluster.data.triad.dev, namespace: shop, name: db}
          exp_annotations:
            summary: Clients of shop/db must load its new CA by 1970-01-31 00:30:00 +0000 UTC
            description: Restart each client that has run since before the CA rotation and does not reload its CA.
