"""Clusters that follow the continuous backup of another, and their promotion."""
