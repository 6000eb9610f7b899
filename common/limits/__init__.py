"""Bounds the memory that one tenant's pods and objects can take in an operator that all tenants share."""
