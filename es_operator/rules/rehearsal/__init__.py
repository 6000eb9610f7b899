"""Turns the spec of a cluster into that of the harmless copy for a rehearsal, and compares the data of the copy."""
