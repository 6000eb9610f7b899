"""The copy of a rehearsal: its spec, its backup, and the comparison of its data."""
