# The traffic of the applications and their Jobs. Apply this in each of their namespaces that denies traffic by default.
# It admits none of your own clients. The pods of rehearsals and drills are left to the policies that the operators
# create for them. See docs/network-policies.md.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: triad-dns-and-s3
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/managed-by, operator: In, values: [etcd-operator, es-operator, prometheus-operator]}
      - {key: triad.dev/isolated, operator: DoesNotExist}
  policyTypes: [Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: kube-system}
          podSelector:
            matchLabels: {k8s-app: kube-dns}
      ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
    # S3 and STS. Keep the port of your endpoint, and add `to` if you know its addresses.
    - ports:
        - port: 443
        - port: 7070 # versitygw
        - port: 9000 # MinIO
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: triad-etcd
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/managed-by: etcd-operator}
    matchExpressions:
      - {key: triad.dev/isolated, operator: DoesNotExist}
  policyTypes: [Ingress, Egress]
  ingress:
    # Members, Jobs, the streamer and the operator
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/managed-by: etcd-operator}
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: triad-system} # the operator's namespace
          podSelector:
            matchLabels: {app.kubernetes.io/name: etcd-operator}
      ports:
        - port: 2379
        - port: 2380
        - port: 2381
        - port: 8080
    # The metrics of members and of the streamer
    - from:
        - namespaceSelector: {}
          podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [prometheus, prometheus-agent]}
      ports:
        - port: 2381
        - port: 8080
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/managed-by: etcd-operator}
      ports:
        - port: 2379
        - port: 2380
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: triad-elasticsearch
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/managed-by: es-operator}
    matchExpressions:
      - {key: triad.dev/isolated, operator: DoesNotExist}
  policyTypes: [Ingress, Egress]
  ingress:
    # Nodes, Jobs and the operator
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/managed-by: es-operator}
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: triad-system} # the operator's namespace
          podSelector:
            matchLabels: {app.kubernetes.io/name: es-operator}
      ports:
        - port: 9200
        - port: 9300
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/managed-by: es-operator}
      ports:
        - port: 9200
        - port: 9300
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: triad-prometheus
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/managed-by: prometheus-operator}
    matchExpressions:
      - {key: triad.dev/isolated, operator: DoesNotExist}
  policyTypes: [Ingress, Egress]
  ingress:
    # Prometheus, Alertmanager, Thanos Ruler and snapshot Jobs
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/managed-by: prometheus-operator}
    # The operator checks that the configuration was reloaded, and that the servers can write.
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: triad-system} # the operator's namespace
          podSelector:
            matchLabels: {app.kubernetes.io/name: prom-operator}
      ports:
        - port: 8080
        - port: 9090
        - port: 9093
        - port: 10902
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/managed-by: prometheus-operator}
---
# Prometheus discovers its targets through the API server, and they can be any pod or node on any port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: triad-scraping
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/managed-by: prometheus-operator}
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [prometheus, prometheus-agent]}
  policyTypes: [Egress]
  egress:
    - {}
