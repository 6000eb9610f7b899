"""Certificates, the rotation of the CA, and turning TLS on."""
