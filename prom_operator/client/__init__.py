"""The client for the Prometheus HTTP API."""
