"""Certificates, their renewal, and the rotation of the CA."""
