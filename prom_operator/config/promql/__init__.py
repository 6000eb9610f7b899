"""A PromQL checker that gives the verdict of a chosen Prometheus version."""
