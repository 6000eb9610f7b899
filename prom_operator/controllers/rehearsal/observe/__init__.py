"""Observes the original and the copy of a rehearsal."""
