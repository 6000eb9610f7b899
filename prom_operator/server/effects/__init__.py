"""Finds the selected monitors and rules that have no effect on a running server."""
