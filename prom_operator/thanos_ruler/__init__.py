"""ThanosRuler resources."""
