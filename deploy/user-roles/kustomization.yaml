# Install the admission policies first, and the roles only if that succeeds (see docs/security.md):
#
#   kubectl apply -k deploy/user-roles && kubectl apply -k deploy/user-roles/roles
#
# kubectl continues after an error, so a single step would install unguarded roles on Kubernetes before 1.30.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - admission-policies.yaml
