"""Generate the Prometheus configuration from a resource and the monitors that it selects."""
