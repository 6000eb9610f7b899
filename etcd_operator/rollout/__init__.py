"""Restarting and resizing members."""
