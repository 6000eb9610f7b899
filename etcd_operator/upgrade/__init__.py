"""Upgrades and downgrades, and the checks that precede them."""
