"""The Prometheus operator in the conformance suite."""
