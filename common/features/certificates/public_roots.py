"""Finds the roots of a publicly trusted server certificate in the system's trust store.

A public CA signs for anyone, so these roots must never verify a client or a peer.
"""

from __future__ import annotations

import ssl
from functools import cache

from common.features.certificates.parse import as_pem, load_certificates
from common.features.certificates.verify import MAX_CHAIN_LENGTH, untrusted_issuer


def public_roots(chain: bytes, now: float) -> bytes:
    """Return the valid system roots that a chain leads to. An ACME renewal can change any certificate below them."""
    from cryptography import x509

    issuers = {certificate.issuer.public_bytes() for certificate in load_certificates(chain)[:MAX_CHAIN_LENGTH]}
    # Some system roots violate RFC 5280, so only those with a matching name are parsed.
    named = (x509.load_der_x509_certificate(der) for der in _system_roots() if any(name in der for name in issuers))
    valid = (root for root in named if now < root.not_valid_after_utc.timestamp())
    return as_pem(root for root in valid if not untrusted_issuer(chain, as_pem([root])))


def _system_roots() -> list[bytes]:
    return _load_roots(ssl.get_default_verify_paths().cafile)


@cache
def _load_roots(path: str | None) -> list[bytes]:
    return ssl.create_default_context(cafile=path).get_ca_certs(binary_form=True)
