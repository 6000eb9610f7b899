"""Comparing the first updated replica of a shard with the others, before those restart too."""
