"""Turns failed steps and rejected requests into conditions with a remedy."""
