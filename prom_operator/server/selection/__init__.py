"""The monitors and rules that a server selects, and the Secrets that they refer to."""
