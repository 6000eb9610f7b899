"""Upgrades, and the checks that precede them."""
