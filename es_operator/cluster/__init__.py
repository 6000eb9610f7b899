"""The cluster as a whole: its observation, persisted state, calls, validation and status."""
