"""Generates CAs and certificates. Key generation and signing block, so call these functions in a thread."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from typing import TYPE_CHECKING

from common.features.certificates.parse import as_pem, find_extension
from common.features.certificates.spec import BACKDATE_SECONDS, KeyPair, Subject
from common.text import is_ip_address

if TYPE_CHECKING:
    from cryptography import x509

CA_LIFETIME_SECONDS = 10 * 365 * 86400.0


def generate_ca(name: str, now: float, lifetime: float = CA_LIFETIME_SECONDS) -> KeyPair:
    """Generate a self-signed CA that can issue only leaf certificates. `now` is a Unix timestamp."""
    return _generate(Subject(common_name=name), now, now + lifetime)


def issue_certificate(ca: KeyPair, subject: Subject, now: float, lifetime: float) -> KeyPair:
    """Generate a key and a certificate that expires no later than its CA."""
    from cryptography import x509
    from cryptography.x509.oid import ExtendedKeyUsageOID

    issuer = x509.load_pem_x509_certificate(ca.certificate)
    uses = []
    if subject.client:
        uses.append(ExtendedKeyUsageOID.CLIENT_AUTH)
    if subject.server:
        uses.append(ExtendedKeyUsageOID.SERVER_AUTH)
    extensions: list[x509.ExtensionType] = [x509.ExtendedKeyUsage(uses)]
    if names := [x509.IPAddress(ip_address(n)) if is_ip_address(n) else x509.DNSName(n) for n in subject.names]:
        extensions.append(x509.SubjectAlternativeName(names))
    extensions.append(_authority_key_id(issuer))
    until = min(now + lifetime, issuer.not_valid_after_utc.timestamp())
    return _generate(subject, now, until, ca, extensions)


def cross_sign(ca: bytes, by: KeyPair, now: float, until: float) -> bytes:
    """Return a certificate that makes a generated CA an intermediate of another, for server certificates only."""
    from cryptography import x509
    from cryptography.hazmat.primitives.hashes import SHA256
    from cryptography.hazmat.primitives.serialization import load_pem_private_key
    from cryptography.x509.oid import ExtendedKeyUsageOID

    original = x509.load_pem_x509_certificate(ca)
    issuer = x509.load_pem_x509_certificate(by.certificate)
    builder = (
        x509.CertificateBuilder(extensions=list(original.extensions))
        .subject_name(original.subject)
        .issuer_name(issuer.subject)
        .public_key(original.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(datetime.fromtimestamp(now - BACKDATE_SECONDS, UTC))
        .not_valid_after(datetime.fromtimestamp(until, UTC))
        .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]), critical=False)
        .add_extension(_authority_key_id(issuer), critical=False)
    )
    return as_pem([builder.sign(load_pem_private_key(by.key, None), SHA256())])  # type: ignore[arg-type]


def extend_ca(ca: KeyPair, until: float) -> KeyPair:
    """Return a root CA with a later expiry. Either certificate verifies what the key signs.

    For an RSA key the result is always the same, so it need not be stored.
    """
    from cryptography import x509
    from cryptography.hazmat.primitives.hashes import SHA256
    from cryptography.hazmat.primitives.serialization import load_pem_private_key

    original = x509.load_pem_x509_certificate(ca.certificate)
    builder = (
        x509.CertificateBuilder(extensions=list(original.extensions))
        .subject_name(original.subject)
        .issuer_name(original.subject)
        .public_key(original.public_key())
        .serial_number(int.from_bytes(original.fingerprint(SHA256())[:16]) + int(until))
        .not_valid_before(original.not_valid_before_utc)
        .not_valid_after(datetime.fromtimestamp(until, UTC))
    )
    extended = builder.sign(load_pem_private_key(ca.key, None), SHA256())  # type: ignore[arg-type]
    return KeyPair(as_pem([extended]), ca.key)


def _authority_key_id(issuer: x509.Certificate) -> x509.AuthorityKeyIdentifier:
    from cryptography import x509

    if (key_id := find_extension(issuer, x509.SubjectKeyIdentifier)) is not None:
        return x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(key_id)
    return x509.AuthorityKeyIdentifier.from_issuer_public_key(issuer.public_key())  # type: ignore[arg-type]


def _generate(
    identity: Subject,
    now: float,
    until: float,
    ca: KeyPair | None = None,
    extensions: Iterable[x509.ExtensionType] = (),
) -> KeyPair:
    """Generate a leaf certificate that `ca` signs, or without one a self-signed CA."""
    from cryptography import x509
    from cryptography.hazmat.primitives.asymmetric import ec
    from cryptography.hazmat.primitives.hashes import SHA256
    from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, load_pem_private_key

    # Every TLS library supports P-256, and generating such a key is about 1,000 times faster than with RSA.
    key = ec.generate_private_key(ec.SECP256R1())
    is_ca = ca is None
    attributes = {x509.NameOID.ORGANIZATION_NAME: identity.organization, x509.NameOID.COMMON_NAME: identity.common_name}
    subject = x509.Name([x509.NameAttribute(oid, value) for oid, value in attributes.items() if value])
    usage = x509.KeyUsage(
        digital_signature=True,
        key_cert_sign=is_ca,
        crl_sign=is_ca,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        encipher_only=False,
        decipher_only=False,
    )
    builder = (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(subject if ca is None else x509.load_pem_x509_certificate(ca.certificate).subject)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(datetime.fromtimestamp(now, UTC) - timedelta(seconds=BACKDATE_SECONDS))
        .not_valid_after(datetime.fromtimestamp(until, UTC))
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        .add_extension(x509.BasicConstraints(ca=is_ca, path_length=0 if is_ca else None), critical=True)
        .add_extension(usage, critical=True)
    )
    for extension in extensions:
        builder = builder.add_extension(extension, critical=False)
    signer = key if ca is None else load_pem_private_key(ca.key, None)
    certificate = builder.sign(signer, SHA256())  # type: ignore[arg-type]
    private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return KeyPair(certificate.public_bytes(Encoding.PEM), private)
