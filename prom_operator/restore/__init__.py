"""PrometheusRestore resources, and the recovery of a new Prometheus."""
