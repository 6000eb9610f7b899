"""The rules for a Prometheus or PrometheusAgent."""
