# What kube-prometheus needs besides deployment.yaml: the permissions for the kubelet Service, and the target for its
# PrometheusOperator* alerts. Apply this file, then turn the Service on:
#   kubectl -n triad-system set env deployment/prom-operator \
#     TRIAD_KUBELET_SERVICE=kube-system/kubelet TRIAD_KUBELET_ENDPOINTSLICE=true
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: prom-operator-kubelet
  labels:
    app.kubernetes.io/name: prom-operator
rules:
  # Watch the addresses of the nodes.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: prom-operator-kubelet
  labels:
    app.kubernetes.io/name: prom-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: prom-operator-kubelet
subjects:
  - kind: ServiceAccount
    name: prom-operator
    namespace: triad-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prom-operator-kubelet
  namespace: kube-system
  labels:
    app.kubernetes.io/name: prom-operator
rules:
  - apiGroups: [""]
    resources: [services, endpoints]
    resourceNames: [kubelet]
    verbs: [get, create, patch]
  # The other rules are only for --kubelet-endpointslice. The names of the slices are generated.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, create, patch, delete]
  # Required to set owner references when the OwnerReferencesPermissionEnforcement admission plugin is enabled.
  - apiGroups: [""]
    resources: [services/finalizers]
    resourceNames: [kubelet]
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: prom-operator-kubelet
  namespace: kube-system
  labels:
    app.kubernetes.io/name: prom-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: prom-operator-kubelet
subjects:
  - kind: ServiceAccount
    name: prom-operator
    namespace: triad-system
---
# kube-prometheus lets its Prometheus discover targets only in default, kube-system and monitoring.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: prom-operator-discovery
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: prom-operator-discovery
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: prom-operator-discovery
subjects:
  - kind: ServiceAccount
    name: prometheus-k8s
    namespace: monitoring
---
# Replaces the PodMonitor of this name in pod-monitor.yaml.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: prom-operator
  namespace: triad-system
  labels:
    app.kubernetes.io/name: prom-operator
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: prom-operator
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      honorLabels: true
      relabelings:
        - {targetLabel: job, replacement: prometheus-operator}
        - {targetLabel: namespace, replacement: monitoring}
