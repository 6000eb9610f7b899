# A base for overlays that set `namespace:` and `images:`. See docs/helm.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - deployment.yaml
# The overlay chooses the namespace, which several bases can share. The policy is only for triad-system.
patches:
  - target: {kind: Namespace|ValidatingAdmissionPolicy.*}
    patch: |-
      $patch: delete
      kind: Any
      metadata: {name: any}
configurations:
  - kustomizeconfig.yaml
