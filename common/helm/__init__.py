"""Helm releases that triad takes objects over from. Pure: the caller reads the Secrets."""
