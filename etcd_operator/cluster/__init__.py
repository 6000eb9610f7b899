"""The cluster as a whole: its observation, persisted record, calls, validation and status."""
