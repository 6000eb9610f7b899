# These roles are safe only with the admission policies of the parent directory. Install those first.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - user-roles.yaml
