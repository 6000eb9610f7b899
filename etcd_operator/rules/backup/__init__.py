"""Snapshot schedules, drills and continuous backups."""
