"""The PrometheusRestore controller."""
