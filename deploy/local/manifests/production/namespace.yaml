# What the production profile creates in each namespace, along with deploy/network-policies.
apiVersion: v1
kind: LimitRange
metadata: {name: production}
spec:
  limits:
  - type: Container
    defaultRequest: {cpu: 10m, memory: 32Mi}
    default: {cpu: "2", memory: 512Mi}
    max: {cpu: "4", memory: 8Gi}
  - type: PersistentVolumeClaim
    max: {storage: 200Gi}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: production}
spec:
  hard:
    pods: "60"
    services: "40"
    persistentvolumeclaims: "40"
    requests.cpu: "16"
    requests.memory: 32Gi
    requests.storage: 1Ti
    limits.cpu: "200"
    limits.memory: 64Gi
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
# The next two policies are those that a user writes for their own programs. Neither allows any traffic between two
# pods of triad, or from one of them to DNS, the API server or the cluster's S3 server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: own-pods}
spec:
  podSelector:
    matchExpressions:
    - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [etcd-operator, es-operator, prometheus-operator]}
    - {key: app.kubernetes.io/name, operator: NotIn, values: [etcd-operator, es-operator, prom-operator]}
  policyTypes: [Ingress, Egress]
  ingress: [{}]
  egress: [{}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: own-pods-and-machine}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  ingress:
  - from: &peers
    - ipBlock: {cidr: $machine/32}
    - podSelector:
        matchExpressions:
        - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [etcd-operator, es-operator, prometheus-operator]}
        - {key: app.kubernetes.io/name, operator: NotIn, values: [etcd-operator, es-operator, prom-operator]}
  egress:
  - to: *peers
