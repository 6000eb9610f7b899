"""The operator's search for the backups from which a new cluster recovers."""
