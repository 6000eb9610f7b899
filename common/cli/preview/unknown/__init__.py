"""Stands in for what the files do not show: variables, encrypted values, and Secrets that a controller writes."""
