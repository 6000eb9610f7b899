"""Reads the key pairs in a CA Secret, and chooses the one that signs a client's certificate."""

from __future__ import annotations

import re

from msgspec import Struct

from common.features.certificates.parse import InvalidCertificate, parse_certificate, parse_chain
from common.features.certificates.secret_annotations import ISSUING_KEY_ID
from common.features.certificates.secret_keys import CA_BUNDLE, CERTIFICATE, PRIVATE_KEY
from common.features.certificates.spec import KeyPair, renewal_time
from common.features.certificates.verify import untrusted_issuer
from common.kube.objects import Secret

PREVIOUS_CA_CERTIFICATE = "former.crt"
PREVIOUS_CA_KEY = "former.key"
"""After a rotation, these keys of the CA Secret hold the previous CAs, oldest first."""
_PEM_BLOCK = re.compile(rb"-----BEGIN [A-Z ]+-----.+?-----END [A-Z ]+-----\n?", re.DOTALL)


class ClientSigner(Struct, frozen=True):
    """The CA that signs client certificates, and whether an existing certificate must be replaced."""

    signer: KeyPair
    reissue: bool


def key_pairs(ca: Secret) -> dict[str, KeyPair]:
    """Return the trusted CAs whose keys the Secret holds, by key ID and oldest first. Raises InvalidCertificate."""
    certificates = _PEM_BLOCK.findall(ca.data.get(PREVIOUS_CA_CERTIFICATE, b""))
    keys = _PEM_BLOCK.findall(ca.data.get(PREVIOUS_CA_KEY, b""))
    newest = KeyPair(ca.data.get(CERTIFICATE, b""), ca.data.get(PRIVATE_KEY, b""))
    pairs = map(KeyPair, certificates, keys, strict=False)
    previous = {parse_certificate(pair.certificate).key_id: pair for pair in pairs}
    trusted = {key_id: previous[key_id] for key_id in _trusted_key_ids(ca) if key_id in previous}
    return {**trusted, parse_certificate(newest.certificate).key_id: newest}


def _trusted_key_ids(ca: Secret) -> list[str]:
    return [info.key_id for info in parse_chain(ca.data.get(CA_BUNDLE, b""))]


def issuing_key_id(ca: Secret) -> str:
    """Return the newest CA that every server is known to trust. Its key is lost if the Secret was deleted."""
    trusted = _trusted_key_ids(ca)
    recorded = ca.metadata.annotations.get(ISSUING_KEY_ID, "")
    return recorded if recorded in trusted else trusted[0]


def client_signer(ca: Secret, current: bytes, now: float) -> ClientSigner:
    """Return the signer for a client whose certificate is `current`, which is empty if it has none yet.

    The certificate's subject is not compared. Raises InvalidCertificate if the CA Secret is unreadable.
    """
    pairs = key_pairs(ca)
    issuing = issuing_key_id(ca)
    signer = pairs.get(issuing) or list(pairs.values())[-1]
    try:
        certificate = parse_certificate(current)
    except InvalidCertificate:
        return ClientSigner(signer, reissue=True)
    # Without the issuing CA's key, a replacement would be rejected until the servers trust the new CA.
    accepted = signer.certificate if issuing in pairs else ca.data.get(CA_BUNDLE, b"")
    if untrusted_issuer(current, accepted):
        return ClientSigner(signer, reissue=True)
    is_due = now >= renewal_time(certificate.not_before, certificate.not_after)
    can_extend = certificate.not_after < parse_certificate(signer.certificate).not_after
    return ClientSigner(signer, reissue=is_due and can_extend)
