"""Programs that run in Job pods. They do not use the Kubernetes API."""
