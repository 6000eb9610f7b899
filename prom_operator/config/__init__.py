"""Pure generators of configuration files, and the validation that they share."""
