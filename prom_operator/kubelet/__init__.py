"""The Service through which Prometheus discovers the kubelets, as prometheus-operator maintains it."""
