"""Restores in place and of new clusters, drills, and the lineage of a cluster's data."""
