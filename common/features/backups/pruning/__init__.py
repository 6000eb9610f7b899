"""Decides which backups of predecessors and deleted clusters `triad backups prune` may delete."""
