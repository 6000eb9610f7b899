"""The backups of a cluster as one feature: its schedules, drills and copies, and the search for earlier ones."""
