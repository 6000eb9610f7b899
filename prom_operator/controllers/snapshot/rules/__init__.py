"""The rules of a PrometheusSnapshot, one subject per file."""
