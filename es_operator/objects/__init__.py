"""Pure builders of the Kubernetes objects that a cluster owns."""
