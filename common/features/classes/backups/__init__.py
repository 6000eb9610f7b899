"""The backups of a class: one destination, with an identity, a folder and a key for each namespace."""
