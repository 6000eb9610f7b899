"""Validate PrometheusRules and generate rule files from them."""
