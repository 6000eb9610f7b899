"""Continuous backups."""
