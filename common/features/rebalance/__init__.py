"""Moves a member off a node whose loss would be an outage."""
