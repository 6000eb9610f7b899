"""Whose data a backup is, and which is newest: the one answer for restores, standbys and prefixes."""
