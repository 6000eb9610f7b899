"""The Alertmanager controller."""
