"""Builders of the objects that a Prometheus or PrometheusAgent owns."""
