"""Certificates, users and roles, and the Secrets that hold them."""
