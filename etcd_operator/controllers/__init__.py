"""Controllers for the snapshot, backup and restore resources."""
