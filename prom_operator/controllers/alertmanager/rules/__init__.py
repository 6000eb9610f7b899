"""The rules for an Alertmanager."""
