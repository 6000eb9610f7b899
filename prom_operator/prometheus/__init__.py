"""Prometheus and PrometheusAgent resources."""
