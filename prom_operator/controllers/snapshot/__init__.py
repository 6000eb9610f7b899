"""The PrometheusSnapshot controller."""
