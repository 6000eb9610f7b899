"""Builders for the Prometheus operator's tests."""
