"""Restores, the recovery of a new cluster, and drills."""
