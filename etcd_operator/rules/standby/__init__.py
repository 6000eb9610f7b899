"""Clusters that follow the continuous backup of another."""
