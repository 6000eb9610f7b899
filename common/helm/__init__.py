"""Helm releases that triad takes objects over from. Only `lookup` does I/O."""
