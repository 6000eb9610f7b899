"""Snapshots and restores: schedules, Jobs, S3 storage, retention, and their status."""
