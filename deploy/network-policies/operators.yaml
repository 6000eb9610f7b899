# The traffic of the three operators. Apply this in their namespace if it denies traffic by default.
# See docs/network-policies.md.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: triad-operators
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [etcd-operator, es-operator, prom-operator]}
  policyTypes: [Ingress, Egress]
  ingress:
    # Metrics
    - from:
        - namespaceSelector: {}
          podSelector:
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [prometheus, prometheus-agent]}
      ports:
        - port: 8080
  egress:
    # DNS
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: kube-system}
          podSelector:
            matchLabels: {k8s-app: kube-dns}
      ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
    # The API server. No selector can name it; add `to` with its addresses as an ipBlock.
    - ports:
        - port: 443
        - port: 6443
    # The S3 server and the token service of a class. Keep the port of your endpoint.
    - ports:
        - port: 443
        - port: 9000 # MinIO
    # The applications, and the source of an etcd import
    - to:
        - namespaceSelector: {}
      ports:
        - port: 2379 # etcd clients
        - port: 2380 # etcd peers
        - port: 2381 # etcd metrics
        - port: 8080 # the etcd streamer and the config reloader
        - port: 9090 # Prometheus
        - port: 9093 # Alertmanager
        - port: 9200 # Elasticsearch
        - port: 9300 # its transport port, on which a CA rotation checks that a node trusts the new CA
        - port: 10902 # Thanos Ruler
