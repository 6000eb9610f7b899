"""Parses certificates. A private key is loaded only to check it or to change its encoding."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING

from common.features.certificates.observation import CertificateInfo

if TYPE_CHECKING:
    from cryptography import x509
    from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes, PublicKeyTypes

_CERTIFICATE = re.compile(rb"-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----")
_MAX_CACHED_KEYS = 1024
_public_keys: dict[bytes, PublicKeyTypes] = {}


class InvalidCertificate(ValueError):
    """A certificate or key is unreadable, or they do not match. The message never quotes either."""


def parse_certificate(pem: bytes) -> CertificateInfo:
    """Parse the first certificate in PEM data. Raises InvalidCertificate."""
    return _info(load_certificates(pem)[0])


def parse_chain(pem: bytes) -> tuple[CertificateInfo, ...]:
    """Parse all certificates in order. Raises InvalidCertificate if there are none or one is malformed."""
    return tuple(_info(certificate) for certificate in load_certificates(pem))


def merge_bundles(pems: Iterable[bytes]) -> bytes:
    """Concatenate PEM bundles in order, without duplicates."""
    return as_pem(dict.fromkeys(certificate for pem in pems for certificate in load_certificates(pem)))


def only_certificates(pem: bytes) -> bytes:
    """Return the part of a bundle that may be handed out. A user's file can also contain a private key."""
    return b"".join(block + b"\n" for block in _CERTIFICATE.findall(pem))


def filter_bundle(pem: bytes, key_ids: Collection[str]) -> bytes:
    """Return the certificates of a bundle that have one of these key IDs."""
    return as_pem(found for found in load_certificates(pem) if _info(found).key_id in key_ids)


def as_pem(certificates: Iterable[x509.Certificate]) -> bytes:
    """Encode certificates as a bundle."""
    from cryptography.hazmat.primitives.serialization import Encoding

    return b"".join(certificate.public_bytes(Encoding.PEM) for certificate in certificates)


def bundle_digest(pem: bytes) -> str:
    """Return a digest of a bundle's certificates that ignores their order, comments and whitespace."""
    fingerprints = sorted({info.fingerprint for info in parse_chain(pem)})
    return hashlib.sha256(",".join(fingerprints).encode()).hexdigest()[:16]


def check_key_pair(certificate: bytes, key: bytes) -> None:
    """Raise InvalidCertificate unless the key matches the certificate."""
    from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

    form = (Encoding.DER, PublicFormat.SubjectPublicKeyInfo)
    public_key = public_key_of(key).public_bytes(*form)
    if public_key != load_certificates(certificate)[0].public_key().public_bytes(*form):
        raise InvalidCertificate("the key does not match the certificate")


def as_pkcs8(key: bytes) -> bytes:
    """Convert a PEM private key from PKCS#1 or SEC 1 to PKCS#8. Raises InvalidCertificate."""
    from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

    return _load_key(key).private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())


def public_key_of(key: bytes) -> PublicKeyTypes:
    """Return the public half of a private key. Raises InvalidCertificate.

    The result is cached, because loading an RSA key is too slow for every reconcile.
    """
    digest = hashlib.sha256(key).digest()
    if digest not in _public_keys:
        if len(_public_keys) >= _MAX_CACHED_KEYS:
            _public_keys.clear()
        _public_keys[digest] = _load_key(key).public_key()
    return _public_keys[digest]


def _load_key(key: bytes) -> PrivateKeyTypes:
    from cryptography.hazmat.primitives.serialization import load_pem_private_key

    try:
        return load_pem_private_key(key, None)
    except (ValueError, TypeError) as error:
        raise InvalidCertificate(
            f"the key cannot be read ({type(error).__name__}); it must be in PEM format and unencrypted"
        ) from None


def load_certificates(pem: bytes) -> list[x509.Certificate]:
    """Load all certificates in PEM data. Raises InvalidCertificate."""
    from cryptography import x509

    try:
        return x509.load_pem_x509_certificates(pem)
    except ValueError:
        raise InvalidCertificate("a PEM certificate is missing or malformed") from None


def _info(certificate: x509.Certificate) -> CertificateInfo:
    from cryptography import x509

    common = certificate.subject.get_attributes_for_oid(x509.NameOID.COMMON_NAME)
    constraints = find_extension(certificate, x509.BasicConstraints)
    own = find_extension(certificate, x509.SubjectKeyIdentifier)
    issuer = find_extension(certificate, x509.AuthorityKeyIdentifier)
    return CertificateInfo(
        common_name=str(common[0].value) if common else "",
        names=_alternative_names(certificate),
        not_before=certificate.not_valid_before_utc.timestamp(),
        not_after=certificate.not_valid_after_utc.timestamp(),
        fingerprint=_fingerprint(certificate),
        key_id=own.digest.hex() if own is not None else "",
        issuer_key_id=(issuer.key_identifier or b"").hex() if issuer is not None else "",
        is_ca=constraints is not None and constraints.ca,
    )


def _alternative_names(certificate: x509.Certificate) -> tuple[str, ...]:
    from cryptography import x509

    extension = find_extension(certificate, x509.SubjectAlternativeName)
    if extension is None:
        return ()
    addresses = map(str, extension.get_values_for_type(x509.IPAddress))
    return (*extension.get_values_for_type(x509.DNSName), *addresses)


def find_extension[E: x509.ExtensionType](certificate: x509.Certificate, type_: type[E]) -> E | None:
    """Return the value of a certificate's extension, or None if it is missing or malformed."""
    from cryptography import x509

    try:
        return certificate.extensions.get_extension_for_class(type_).value
    except x509.ExtensionNotFound, ValueError:
        return None


def _fingerprint(certificate: x509.Certificate) -> str:
    from cryptography.hazmat.primitives.hashes import SHA256

    return certificate.fingerprint(SHA256()).hex()
