"""Pure builders for the Kubernetes objects that a cluster owns."""
