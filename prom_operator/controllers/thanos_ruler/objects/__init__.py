"""Builders of the objects that a ThanosRuler owns."""
