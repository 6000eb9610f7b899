"""Predicts a whole operation for `triad plan`, by running the rules of an application against a simulated cluster.

Pod templates are compared before and after the edit, and not with the live ones, because the user cannot see the
operator's settings with which those were built.
"""
