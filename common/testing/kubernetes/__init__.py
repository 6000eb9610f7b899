"""A fake Kubernetes with a virtual clock, on which the real controller runs."""
