"""The copy of a rehearsal: its spec, its configuration, and the comparison of its data."""
