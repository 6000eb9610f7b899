"""Observed state, calls and persisted state. This package holds data only."""
