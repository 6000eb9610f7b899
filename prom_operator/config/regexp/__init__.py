"""Check regular expressions as Go does."""
