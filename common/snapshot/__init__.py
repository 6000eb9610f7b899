"""Snapshots and restores: schedules, Jobs, storage, retention, and their status."""
