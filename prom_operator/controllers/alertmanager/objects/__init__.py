"""Builders of the objects that an Alertmanager owns."""
