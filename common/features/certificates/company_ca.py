"""Reads and checks a CA that the user provides with its key. It only ever vouches for servers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct

from common.features.certificates.parse import (
    InvalidCertificate,
    as_pem,
    bundle_digest,
    find_extension,
    load_certificates,
    public_key_of,
)
from common.features.certificates.secret_keys import CA_BUNDLE, CA_KEY
from common.features.certificates.spec import KeyPair
from common.features.certificates.verify import is_issued_by, missing_usage
from common.kube.objects import Secret

if TYPE_CHECKING:
    from cryptography import x509


class CompanyCA(Struct, frozen=True, kw_only=True):
    """A CA from a user's Secret."""

    signer: KeyPair
    intermediates: bytes
    """The signer and its issuers without the root, which a server sends after its certificate."""
    bundle: bytes
    """Every certificate in the Secret."""
    digest: str
    """Changes with the signer and the bundle."""
    not_before: float
    not_after: float
    """The earliest expiry of the signer and its issuers."""


def read_company_ca(secret: Secret, now: float, *, signs_ca: bool = False) -> CompanyCA:
    """Return the CA in `ca.crt` that `ca.key` belongs to.

    Raises InvalidCertificate if clients would reject what it signs: a server certificate or, with `signs_ca`, a CA.
    """
    if missing := [name for name in (CA_BUNDLE, CA_KEY) if not secret.data.get(name)]:
        raise InvalidCertificate(f"{missing[0]} is missing; add it")
    key = secret.data[CA_KEY]
    # A CA that was renewed with the same key can be listed twice.
    certificates = sorted(load_certificates(secret.data[CA_BUNDLE]), key=lambda c: c.not_valid_after_utc, reverse=True)
    chain = [_find_signer(certificates, key)]
    while not is_issued_by(chain[-1], chain[-1]):
        issuer = next((found for found in certificates if found not in chain and is_issued_by(chain[-1], found)), None)
        if issuer is None:
            break
        chain.append(issuer)
    for below, certificate in enumerate(chain, start=int(signs_ca)):
        if problem := _problem(certificate, below, now):
            raise InvalidCertificate(f"{certificate.subject.rfc4514_string()[:100]!r} in {CA_BUNDLE} {problem}")
    signer = as_pem(chain[:1])
    bundle = as_pem(certificates)
    return CompanyCA(
        signer=KeyPair(signer, key),
        intermediates=as_pem(found for found in chain if not is_issued_by(found, found)),
        bundle=bundle,
        digest=bundle_digest(signer) + bundle_digest(bundle),
        not_before=chain[0].not_valid_before_utc.timestamp(),
        not_after=min(found.not_valid_after_utc.timestamp() for found in chain),
    )


def _find_signer(certificates: list[x509.Certificate], key: bytes) -> x509.Certificate:
    public_key = public_key_of(key)
    for certificate in certificates:
        if certificate.public_key() == public_key:
            return certificate
    raise InvalidCertificate(f"{CA_KEY} matches no certificate in {CA_BUNDLE}; put the CA's certificate there")


def _problem(certificate: x509.Certificate, cas_below: int, now: float) -> str:
    from cryptography import x509
    from cryptography.hazmat.primitives.asymmetric import ec, rsa

    constraints = find_extension(certificate, x509.BasicConstraints)
    usage = find_extension(certificate, x509.KeyUsage)
    if constraints is None or not constraints.ca or (usage is not None and not usage.key_cert_sign):
        return "may not sign certificates; use a CA certificate"
    if constraints.path_length is not None and constraints.path_length < cas_below:
        return f"has the path length {constraints.path_length}; use a CA with at least {cas_below}"
    if not certificate.not_valid_before_utc.timestamp() <= now < certificate.not_valid_after_utc.timestamp():
        return "has expired or is not valid yet; replace it"
    if not isinstance(certificate.public_key(), rsa.RSAPublicKey | ec.EllipticCurvePublicKey):
        return "has a type of key that not all clients support; use RSA or ECDSA"
    if missing_usage(as_pem([certificate]), "server auth"):
        return "lacks the extended key usage 'server auth'; use a CA that has it"
    if find_extension(certificate, x509.NameConstraints) is not None:
        return "has name constraints, and the certificate needs names such as localhost; provide a certificate instead"
    return ""
