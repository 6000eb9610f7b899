"""A fake API server and sample resource types."""
