"""Routine operations that all applications share: windows, hibernation, volume growth and moves, and rebalancing.

An application supplies what only it knows: how full a volume is, and how to stop or replace a member safely.
"""
