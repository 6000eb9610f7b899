"""Reads and checks the Secrets in spec.tls: a certificate with its CA, a public certificate, or a CA with its key."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from common.sdk import SECRET, Key, ObservedCertificate, Secret, World
from common.sdk.certificates import (
    CA_BUNDLE,
    CA_KEY,
    CERTIFICATE,
    PRIVATE_KEY,
    CompanyCA,
    InvalidCertificate,
    Subject,
    Usage,
    load_certificates,
    missing_keys,
    missing_usage,
    observe_provided,
    public_roots,
    read_company_ca,
    renewal_time,
    untrusted_issuer,
)
from common.sdk.kube import secret_version
from es_operator.tls.objects import ACCEPTED_SECRET_KEYS, certificate_keys
from es_operator.tls.observation import HTTP, TRANSPORT

USAGES: Mapping[str, tuple[Usage, ...]] = {HTTP: ("server auth",), TRANSPORT: ("server auth", "client auth")}
KEY_ALGORITHM_OIDS = frozenset({"1.2.840.113549.1.1.1", "1.2.840.10045.2.1", "1.2.840.10040.4.1"})  # RSA, EC, DSA


async def source_state(
    key: Key, part: str, name: str, subject: Subject, mounted: ObservedCertificate, copy: str, world: World
) -> str:
    """Return a value that differs from `mounted.subject` if the mounted Secret, `copy`, must be written again.

    A certificate is validated only if it has changed since it was copied. Raises InvalidCertificate.
    """
    if name == copy and mounted.fingerprint:  # each write would change the version to copy
        return mounted.subject
    observed = world.store(SECRET).get(key.namespace, name)
    if observed is not None and secret_version(observed.metadata) == mounted.subject:
        return mounted.subject
    secret = await world.secret(key.namespace, name)
    if secret is None:
        remedy = f"create it, or recreate it from the copy in Secret {copy}" if mounted.fingerprint else "create it"
        raise InvalidCertificate(f"does not exist: {remedy}")
    if (ca := find_company_ca(secret, world.now, part)) is not None:
        return issue_state(ca, subject, mounted, world.now)
    validate_certificate(secret, world.now, part)
    return secret_version(secret.metadata)


def issue_state(ca: CompanyCA, subject: Subject, mounted: ObservedCertificate, now: float) -> str:
    """Return the state of an issued certificate. A renewal changes it, which restarts nodes that cannot reload it."""
    inputs = f"{ca.digest}/{subject.digest}/"
    is_due = now >= renewal_time(mounted.not_before, mounted.not_after) and mounted.not_after < ca.not_after
    return mounted.subject if mounted.subject.startswith(inputs) and not is_due else inputs + mounted.fingerprint[:16]


def find_company_ca(secret: Secret, now: float, part: str) -> CompanyCA | None:
    """Return the CA of a Secret that has one instead of a certificate. Raises InvalidCertificate."""
    if CA_KEY not in secret.data or certificate_keys(secret.data) is not None:
        return None
    if part != HTTP:
        raise InvalidCertificate("holds a CA, whose every certificate could join the cluster: use it as httpSecret")
    return read_usable_ca(secret, now)


def read_usable_ca(secret: Secret, now: float) -> CompanyCA:
    """Return the CA in a Secret. Raises InvalidCertificate if nodes or clients would reject what it signs."""
    try:
        ca = read_company_ca(secret, now)
    except InvalidCertificate as error:
        raise InvalidCertificate(f"cannot be used: {error}") from None
    _check_java_can_load(ca.signer.certificate, ca.bundle)
    return ca


def is_public(secret: Secret, part: str) -> bool:
    """Whether a certificate comes without its CA. Never for transport, where the CA admits nodes."""
    keys = certificate_keys(secret.data)
    has_bundle = keys is not None and bool(secret.data[keys.ca_bundle].strip())
    return part == HTTP and {CERTIFICATE, PRIVATE_KEY} <= secret.data.keys() and not has_bundle


def with_public_roots(secret: Secret, now: float) -> Secret:
    """Return the Secret with the roots of its certificate as `ca.crt`. Raises InvalidCertificate."""
    try:
        roots = public_roots(secret.data[CERTIFICATE], now)
    except InvalidCertificate as error:
        raise InvalidCertificate(f"cannot be used: {error}") from None
    if not roots:
        raise InvalidCertificate(
            f"lacks {CA_BUNDLE}, and does not lead to a public root: add its CA as {CA_BUNDLE}, or its intermediate "
            f"CAs to {CERTIFICATE}"
        )
    return replace(secret, data={**secret.data, CA_BUNDLE: roots})


def validate_certificate(secret: Secret, now: float, part: str = HTTP) -> None:
    """Raise InvalidCertificate if nodes could not load the certificate or clients would reject it."""
    if is_public(secret, part):
        secret = with_public_roots(secret, now)
    keys = certificate_keys(secret.data)
    if keys is None:
        raise InvalidCertificate(f"lacks {missing_keys(ACCEPTED_SECRET_KEYS, secret.data)}: add it")
    try:
        leaf = observe_provided(secret, keys)
    except InvalidCertificate as error:
        raise InvalidCertificate(f"cannot be used: {error}") from None
    if leaf.not_after <= now:
        raise InvalidCertificate("contains an expired certificate: renew it")
    chain = secret.data[keys.certificate]
    bundle = secret.data[keys.ca_bundle]
    _check_java_can_load(chain, bundle)
    if issuer := untrusted_issuer(chain, bundle):
        raise InvalidCertificate(
            f"does not lead to a CA in its {keys.ca_bundle} ({issuer}): add its CA there, or its intermediate CAs "
            f"to {keys.certificate}"
        )
    if usage := missing_usage(chain, *USAGES[part]):
        raise InvalidCertificate(f"lacks the extended key usage {usage!r}: issue it with that")


def _check_java_can_load(chain: bytes, bundle: bytes) -> None:
    """Reject what cert-manager can issue but stops a node. Source: Elasticsearch's PemUtils, the JDK's X509CertInfo."""
    certificates = (*load_certificates(chain), *load_certificates(bundle))
    if certificates[0].public_key_algorithm_oid.dotted_string not in KEY_ALGORITHM_OIDS:
        raise InvalidCertificate("has a type of key that nodes cannot load: use RSA or ECDSA")
    if any(not certificate.issuer.rdns for certificate in certificates):
        raise InvalidCertificate("has an empty issuer name, which Java rejects: give it or its CA a common name")
