"""Snapshots and restores: schedules, Jobs, retention, and their status."""
