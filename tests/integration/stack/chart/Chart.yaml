# A stand-in for kube-prometheus-stack, which the tests cannot download. It has the same way of installing its CRDs.
apiVersion: v2
name: kube-prometheus-stack
version: 0.0.0
dependencies:
  - {name: crds, version: 0.0.0, condition: crds.enabled}
