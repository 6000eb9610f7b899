"""Makes an edit that protects volumes, credentials or backups take effect, whatever state its resource is in."""
