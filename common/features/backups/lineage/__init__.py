"""Whose data a backup is, and which is newest: the one answer for restores, standbys and prefixes.

Only `store` and `site` do I/O. An application lists its backups with their coverage. It stores the `Ancestry` that its
restore reports, and passes that to its snapshot Jobs, which record it in each destination.
"""
