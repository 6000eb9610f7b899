"""Expands volumes, decides which ones a move replaces, and reports what prevents either."""
