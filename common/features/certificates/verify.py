"""Checks whether the other side of a connection would accept a provided certificate.

The checks are no stricter than Go, Java or OpenSSL, so that they never reject a working certificate: every certificate
in a bundle is a trust anchor, even an intermediate CA. The verifier of `cryptography` enforces the Web PKI's profile,
which private CAs often violate. Whatever passes here and still fails is reported as a handshake error.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal

from common.features.certificates.parse import find_extension, load_certificates

if TYPE_CHECKING:
    from cryptography import x509

Usage = Literal["server auth", "client auth"]
"""Extended key usages, as cert-manager spells them."""
_USAGE_OIDS = {"server auth": "1.3.6.1.5.5.7.3.1", "client auth": "1.3.6.1.5.5.7.3.2"}
_ANY_USAGE_OID = "2.5.29.37.0"
MAX_CHAIN_LENGTH = 10
"""Also Java's limit for a handshake. It bounds the signature checks that one Secret can cause."""
MAX_NAME_LENGTH = 100


def untrusted_issuer(chain: bytes, bundle: bytes) -> str:
    """Describe the issuer of a certificate that does not lead to a CA in the bundle; empty if it does.

    `chain` is the certificate followed by its intermediate CAs. Raises InvalidCertificate.
    """
    leaf, *intermediates = load_certificates(chain)[:MAX_CHAIN_LENGTH]
    anchors = load_certificates(bundle)
    reached = [leaf]
    for certificate in reached:
        if certificate in anchors or any(is_issued_by(certificate, anchor) for anchor in anchors):
            return ""
        reached += [ca for ca in intermediates if ca not in reached and is_issued_by(certificate, ca)]
    if is_issued_by(leaf, leaf):
        return "it is self-signed"
    return f"its chain ends at the issuer {reached[-1].issuer.rfc4514_string()[:MAX_NAME_LENGTH]!r}"


def missing_usage(chain: bytes, *needed: Usage) -> Usage | None:
    """Return a usage that the certificate excludes. One without extended key usages allows all of them."""
    from cryptography import x509

    listed = find_extension(load_certificates(chain)[0], x509.ExtendedKeyUsage)
    allowed = {_ANY_USAGE_OID} if listed is None else {oid.dotted_string for oid in listed}
    return next((usage for usage in needed if allowed.isdisjoint({_USAGE_OIDS[usage], _ANY_USAGE_OID})), None)


def is_issued_by(certificate: x509.Certificate, issuer: x509.Certificate) -> bool:
    """Whether the issuer signed the certificate."""
    from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm

    if certificate.issuer != issuer.subject:
        return False
    try:
        certificate.verify_directly_issued_by(issuer)
    except InvalidSignature:
        return False
    except (ValueError, TypeError, UnsupportedAlgorithm) as error:
        # The name has to suffice for an algorithm that cannot be checked here, unless the key is of another type.
        return "does not match issuer key type" not in str(error)
    return True
