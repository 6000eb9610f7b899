"""Deterministic simulations that run an operator's real rules under seeded random faults."""
