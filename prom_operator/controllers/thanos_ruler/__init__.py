"""The ThanosRuler controller."""
