"""Reads the configuration that users write by hand as strictly as Prometheus and Alertmanager do."""
