"""Rolls an edit of a class out to its clusters in waves."""
