"""The controller for Prometheus and PrometheusAgent."""
