"""The copy of a rehearsal: its spec, its global state, and the comparison of its data."""
