"""Restoring a backup, and recovering from a loss of quorum."""
