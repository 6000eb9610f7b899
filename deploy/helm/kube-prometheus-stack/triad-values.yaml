# Values for triad's chart as the operator of kube-prometheus-stack. See docs/prometheus/kube-prometheus-stack.md.
# The names are those of a release `kube-prometheus-stack` in the namespace `monitoring`. Adjust them to yours.
etcd:
  enabled: false
elasticsearch:
  enabled: false
# The stack's global.rbac.createAggregateClusterRoles still decides who may write monitors and rules.
userRoles:
  enabled: false

prometheus:
  flags:
    # <fullname>-kubelet. With any other name, the old Service remains and each kubelet is scraped twice.
    kubelet-service: kube-system/kube-prometheus-stack-kubelet
    # The stack gives the config reloader no requests or limits.
    config-reloader-cpu-request: 0
    config-reloader-cpu-limit: 0
    config-reloader-memory-request: 0
    config-reloader-memory-limit: 0

monitoring:
  prometheusOperatorAlerts:
    # <fullname>-operator
    job: kube-prometheus-stack-operator
    namespace: monitoring
  labels:
    # The stack's Prometheus selects only monitors with the name of its release.
    release: kube-prometheus-stack
