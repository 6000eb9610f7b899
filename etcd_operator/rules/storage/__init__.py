"""Expanding and replacing volumes, and reclaiming space in the database."""
