# kube-network-policies decides on each new connection. production.py sends it the packets.
apiVersion: v1
kind: ServiceAccount
metadata: {name: kube-network-policies, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: kube-network-policies}
rules:
- {apiGroups: [""], resources: [pods, namespaces, nodes], verbs: [list, watch]}
- {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: kube-network-policies}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kube-network-policies}
subjects:
- {kind: ServiceAccount, name: kube-network-policies, namespace: kube-system}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kube-network-policies, namespace: kube-system}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: kube-network-policies}
  template:
    metadata:
      labels: {app: kube-network-policies}
    spec:
      hostNetwork: true
      serviceAccountName: kube-network-policies
      containers:
      - name: enforcer
        image: localhost/kube-network-policies:v0.8.0
        imagePullPolicy: IfNotPresent
        # At this verbosity, the log has each connection and its verdict.
        # The program reloads its unused nftables rules whenever a pod on its node changes, and the kernel then drops
        # the packets that await a verdict. So it gets a node name that no pod has. Verdicts do not depend on the name.
        args: [--hostname-override=no-such-node, --disable-nri, --netfilter-bug-1766-fix=false, -v=2]
        securityContext:
          capabilities: {add: [NET_ADMIN]}
