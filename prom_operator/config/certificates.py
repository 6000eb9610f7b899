"""Check the certificates of a TLS client. A server loads them with its configuration, and rejects it for a bad one."""

from __future__ import annotations

import re
import ssl
from functools import lru_cache

from prom_operator.api.shared import SafeTlsConfig
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import Resolver, is_reference

CERT_CACHE_SIZE = 256  # cached validation results
_CERTIFICATE = re.compile(r"(?am)^-----BEGIN CERTIFICATE-----\s[A-Za-z0-9+/=\s]*-----END CERTIFICATE-----")


def check_certificates(spec: SafeTlsConfig, values: Resolver, path: str) -> None:
    """Raise ConfigError if the referenced CA or key pair is invalid."""
    ca, certificate, key = (
        values.text(item) if item is not None and is_reference(item) else None
        for item in (spec.ca, spec.cert, spec.key_secret)
    )
    problem = ca_error(ca) if ca is not None else None
    if problem is not None:
        raise ConfigError.at("InvalidTLS", f"{path}.ca", problem)
    problem = key_pair_error(certificate, key) if certificate is not None and key is not None else None
    if problem is not None:
        raise ConfigError.at("InvalidTLS", f"{path}.cert", problem)


@lru_cache(maxsize=CERT_CACHE_SIZE)
def ca_error(text: str) -> str | None:
    """Return why a CA bundle is invalid, or None. Prometheus accepts any bundle with one readable certificate."""
    return None if any(map(_is_valid_certificate, _CERTIFICATE.findall(text))) else "no valid PEM certificate found"


def _is_valid_certificate(certificate: str) -> bool:
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=certificate)
    except ssl.SSLError, ValueError:
        return False
    return True


@lru_cache(maxsize=CERT_CACHE_SIZE)
def key_pair_error(certificate: str, key: str) -> str | None:
    """Return why a certificate and a private key are not a valid pair, or None."""
    from cryptography import x509
    from cryptography.hazmat.primitives.serialization import load_pem_private_key

    try:
        public_key = x509.load_pem_x509_certificate(certificate.encode()).public_key()
    except ValueError:
        return "the certificate is not valid PEM"
    try:
        private = load_pem_private_key(key.encode(), None)
    except ValueError, TypeError:
        return "the private key must be unencrypted PEM"
    return None if private.public_key() == public_key else "the private key does not match the certificate"


@lru_cache(maxsize=CERT_CACHE_SIZE)
def validity_period(certificate: str) -> tuple[float, float] | None:
    """Return from when and until when a certificate is valid, as Unix times, or None if it is unreadable."""
    from cryptography import x509

    try:
        parsed = x509.load_pem_x509_certificate(certificate.encode())
    except ValueError, x509.InvalidVersion:
        return None
    return parsed.not_valid_before_utc.timestamp(), parsed.not_valid_after_utc.timestamp()
