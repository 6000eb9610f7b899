"""Object storage, archives and encryption. This package imports nothing of Kubernetes."""
