"""Predicts a whole operation for `triad plan`, by running the rules of an application against a simulated cluster."""
