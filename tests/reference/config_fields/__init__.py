"""The generator of prom_operator/config/strict/fields."""
