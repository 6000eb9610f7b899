"""Alertmanager resources."""
