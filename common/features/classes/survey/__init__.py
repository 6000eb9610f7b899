"""Lists the backups of a class whose cluster is gone, and expires those that were retired."""
