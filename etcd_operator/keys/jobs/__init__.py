"""The programs that read keys from the backups."""
