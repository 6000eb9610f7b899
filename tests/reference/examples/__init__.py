"""Checks the examples in the manual: YAML blocks, here-documents and `kubectl patch` commands."""
