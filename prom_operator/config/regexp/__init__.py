"""Check and match regular expressions as Go does."""
