"""Runs every ordered pair of user actions against an operator, and checks the invariants."""
