"""Builds certificate Secrets in the forms that cert-manager and other CAs produce, which triad's own CA never does."""

from __future__ import annotations

import time
from collections.abc import Sequence
from datetime import UTC, datetime
from ipaddress import IPv4Address
from pathlib import Path
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec, ed25519
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, load_pem_private_key
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from common.features.certificates.spec import KeyPair

SERVER = ExtendedKeyUsageOID.SERVER_AUTH
CLIENT = ExtendedKeyUsageOID.CLIENT_AUTH
YEAR_SECONDS = 365 * 86400.0


def certificate(
    common_name: str,
    issuer: KeyPair | None = None,
    *,
    names: Sequence[str | IPv4Address] = (),
    usages: Sequence[x509.ObjectIdentifier] = (),
    is_ca: bool = False,
    key: Any = None,
    valid: tuple[float, float] = (-YEAR_SECONDS, 10 * YEAR_SECONDS),
) -> KeyPair:
    """Return a certificate, self-signed if there is no issuer. `valid` is in seconds from now.

    The key has cert-manager's default encoding: PKCS#1 for RSA, and SEC 1 for ECDSA.
    """
    key = key or ec.generate_private_key(ec.SECP256R1())
    signer: Any = load_pem_private_key(issuer.key, None) if issuer else key
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, common_name)] if common_name else [])
    start, end = (datetime.fromtimestamp(time.time() + seconds, UTC) for seconds in valid)
    issuer_name = x509.load_pem_x509_certificate(issuer.certificate).subject if issuer else subject
    builder = x509.CertificateBuilder(issuer_name, subject, key.public_key(), x509.random_serial_number(), start, end)
    builder = builder.add_extension(x509.BasicConstraints(ca=is_ca, path_length=None), critical=True)
    if names:
        subjects = [x509.DNSName(name) if isinstance(name, str) else x509.IPAddress(name) for name in names]
        builder = builder.add_extension(x509.SubjectAlternativeName(subjects), critical=not common_name)
    if usages:
        builder = builder.add_extension(x509.ExtendedKeyUsage(usages), critical=False)
    signed = builder.sign(signer, None if isinstance(signer, ed25519.Ed25519PrivateKey) else SHA256())
    encoding = PrivateFormat.PKCS8 if isinstance(key, ed25519.Ed25519PrivateKey) else PrivateFormat.TraditionalOpenSSL
    return KeyPair(signed.public_bytes(Encoding.PEM), key.private_bytes(Encoding.PEM, encoding, NoEncryption()))


def ca(common_name: str, issuer: KeyPair | None = None) -> KeyPair:
    """Return a root CA, or an intermediate one if there is an issuer."""
    return certificate(common_name, issuer, is_ca=True)


def secret_data(leaf: KeyPair, trusted: KeyPair, *intermediates: KeyPair) -> dict[str, bytes]:
    """Return the data of a TLS Secret, with the intermediate CAs after the certificate."""
    chain = b"".join(pair.certificate for pair in (leaf, *intermediates))
    return {"tls.crt": chain, "tls.key": leaf.key, "ca.crt": trusted.certificate}


def write_secret(folder: Path, data: dict[str, bytes]) -> None:
    """Write a Secret's data as a volume mount would show it."""
    for name, content in data.items():
        (folder / name).write_bytes(content)
