"""Simulated worlds in which an operator's real rules run through random faults from a seed: one an application."""
