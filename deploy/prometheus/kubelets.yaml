# Scrapes kubelet and container metrics through node discovery, as an alternative to `--kubelet-service`. Apply this
# file and delete the ServiceMonitor `kubelet`. The target labels are the same, so dashboards and alerts keep working.
# Object names follow kube-prometheus. Consider copying its `metricRelabelings` here.
apiVersion: v1
kind: Secret
metadata:
  name: prometheus-k8s-token
  namespace: monitoring
  annotations:
    kubernetes.io/service-account.name: prometheus-k8s
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: prometheus-kubelets
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [nodes/metrics]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: prometheus-kubelets
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: prometheus-kubelets
subjects:
  - kind: ServiceAccount
    name: prometheus-k8s
    namespace: monitoring
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: kubelet
  namespace: monitoring
spec:
  jobName: kubelet
  metricsPath: /metrics
  honorLabels: true
  kubernetesSDConfigs: [{role: Node}]
  scheme: HTTPS
  tlsConfig: {insecureSkipVerify: true}
  authorization:
    credentials: {name: prometheus-k8s-token, key: token}
  relabelings:
    - {sourceLabels: [__address__], targetLabel: instance}
    - {sourceLabels: [__meta_kubernetes_node_name], targetLabel: node}
    - {sourceLabels: [__metrics_path__], targetLabel: metrics_path}
    - {targetLabel: namespace, replacement: kube-system}
    - {targetLabel: service, replacement: kubelet}
    - {targetLabel: endpoint, replacement: https-metrics}
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: kubelet-containers
  namespace: monitoring
spec:
  jobName: kubelet
  metricsPath: /metrics/cadvisor
  honorLabels: true
  honorTimestamps: false
  kubernetesSDConfigs: [{role: Node}]
  scheme: HTTPS
  tlsConfig: {insecureSkipVerify: true}
  authorization:
    credentials: {name: prometheus-k8s-token, key: token}
  relabelings:
    - {sourceLabels: [__address__], targetLabel: instance}
    - {sourceLabels: [__meta_kubernetes_node_name], targetLabel: node}
    - {sourceLabels: [__metrics_path__], targetLabel: metrics_path}
    - {targetLabel: namespace, replacement: kube-system}
    - {targetLabel: service, replacement: kubelet}
    - {targetLabel: endpoint, replacement: https-metrics}
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: kubelet-probes
  namespace: monitoring
spec:
  jobName: kubelet
  metricsPath: /metrics/probes
  honorLabels: true
  kubernetesSDConfigs: [{role: Node}]
  scheme: HTTPS
  tlsConfig: {insecureSkipVerify: true}
  authorization:
    credentials: {name: prometheus-k8s-token, key: token}
  relabelings:
    - {sourceLabels: [__address__], targetLabel: instance}
    - {sourceLabels: [__meta_kubernetes_node_name], targetLabel: node}
    - {sourceLabels: [__metrics_path__], targetLabel: metrics_path}
    - {targetLabel: namespace, replacement: kube-system}
    - {targetLabel: service, replacement: kubelet}
    - {targetLabel: endpoint, replacement: https-metrics}
