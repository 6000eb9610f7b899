"""Gives the pods of drills and restored copies their NetworkPolicies, and reads what a rehearsal needs for its own."""
