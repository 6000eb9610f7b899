"""TLS certificates of a cluster: its CA, the certificates that it issues, their renewal, and CA rotation.

`cryptography` is imported only when a certificate is generated or parsed, which most processes never do.
"""
