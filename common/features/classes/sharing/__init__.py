"""Gives a clone or a successor read-only access to the backups that a class keeps for another namespace."""
