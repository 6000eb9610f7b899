# A base for overlays that set `namespace:` and `images:`. See docs/helm.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - deployment.yaml
configurations:
  - kustomizeconfig.yaml
