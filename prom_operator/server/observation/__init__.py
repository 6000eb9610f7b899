"""Observed state, calls and Job results: data only."""
