# A Prometheus pair that takes every monitor and rule of the cluster, and the Alertmanagers that it tells.
apiVersion: v1
kind: ServiceAccount
metadata: {name: prometheus-k8s, namespace: monitoring}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: prometheus-k8s}
rules:
  - {apiGroups: [""], resources: [services, endpoints, pods], verbs: [get, list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch]}
  - {nonResourceURLs: [/metrics, /metrics/slis], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: prometheus-k8s}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prometheus-k8s}
subjects:
  - {kind: ServiceAccount, name: prometheus-k8s, namespace: monitoring}
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata:
  name: k8s
  namespace: monitoring
  labels: &labels
    app.kubernetes.io/component: prometheus
    app.kubernetes.io/part-of: kube-prometheus
spec:
  alerting:
    alertmanagers:
      - {apiVersion: v2, name: alertmanager-main, namespace: monitoring, port: web}
  enableFeatures: []
  externalLabels: {}
  image: quay.io/prometheus/prometheus:v3.14.0
  nodeSelector: {kubernetes.io/os: linux}
  podMetadata: {labels: *labels}
  podMonitorNamespaceSelector: {}
  podMonitorSelector: {}
  probeNamespaceSelector: {}
  probeSelector: {}
  replicas: 2
  resources: {requests: {memory: 200Mi}}
  ruleNamespaceSelector: {}
  ruleSelector: {}
  scrapeConfigNamespaceSelector: {}
  scrapeConfigSelector: {}
  scrapeInterval: 10s
  evaluationInterval: 10s
  securityContext: {fsGroup: 2000, runAsNonRoot: true, runAsUser: 1000}
  serviceAccountName: prometheus-k8s
  serviceMonitorNamespaceSelector: {}
  serviceMonitorSelector: {}
  version: 3.14.0
---
apiVersion: v1
kind: Service
metadata:
  name: prometheus-k8s
  namespace: monitoring
  labels: {app.kubernetes.io/name: prometheus, app.kubernetes.io/instance: k8s}
spec:
  ports:
    - {name: web, port: 9090, targetPort: web}
    - {name: reloader-web, port: 8080, targetPort: reloader-web}
  selector: {prometheus: k8s}
  sessionAffinity: ClientIP
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: prometheus-k8s, namespace: monitoring}
spec:
  endpoints:
    - {interval: 30s, port: web}
    - {interval: 30s, port: reloader-web}
  selector: {matchLabels: {app.kubernetes.io/instance: k8s}}
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata: {name: main, namespace: monitoring}
spec:
  image: quay.io/prometheus/alertmanager:v0.34.2
  nodeSelector: {kubernetes.io/os: linux}
  replicas: 2
  resources:
    limits: {cpu: 100m, memory: 100Mi}
    requests: {cpu: 4m, memory: 50Mi}
  securityContext: {fsGroup: 2000, runAsNonRoot: true, runAsUser: 1000}
  version: 0.34.2
---
apiVersion: v1
kind: Service
metadata:
  name: alertmanager-main
  namespace: monitoring
  labels: {app.kubernetes.io/name: alertmanager, app.kubernetes.io/instance: main}
spec:
  ports:
    - {name: web, port: 9093, targetPort: web}
    - {name: reloader-web, port: 8080, targetPort: reloader-web}
  selector: {alertmanager: main}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: alertmanager-main, namespace: monitoring}
spec:
  endpoints:
    - {interval: 30s, port: web}
    - {interval: 30s, port: reloader-web}
  selector: {matchLabels: {app.kubernetes.io/instance: main}}
