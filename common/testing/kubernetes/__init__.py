"""A fake Kubernetes with one namespace and a virtual clock, on which the real controller runs."""
