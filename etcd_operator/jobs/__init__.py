"""Programs that run in Job pods and init containers, without access to Kubernetes."""
