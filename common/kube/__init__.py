"""Access to the Kubernetes API: client, informers, server-side apply and leader election."""
