"""Annotations of managed certificate Secrets, which let rules decide without reading any private key."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from datetime import datetime

from common.certificates.observation import CertificateInfo, ObservedCA, ObservedCertificate
from common.control.condition import timestamp

PREFIX = "triad.dev/"
NOT_BEFORE, NOT_AFTER = f"{PREFIX}not-before", f"{PREFIX}not-after"
KEY_ID, TRUSTED_KEY_IDS, TRUST_REVISION = f"{PREFIX}key-id", f"{PREFIX}trusted-key-ids", f"{PREFIX}trust-revision"
ISSUER, FINGERPRINT, SUBJECT = f"{PREFIX}issuer-key-id", f"{PREFIX}fingerprint", f"{PREFIX}subject"
ROTATION = f"{PREFIX}rotation"
ISSUING_KEY_ID = f"{PREFIX}issuing-key-id"
"""The newest CA that every pod is known to trust."""
LEAF_ANNOTATIONS = frozenset({NOT_BEFORE, NOT_AFTER, ISSUER, FINGERPRINT, SUBJECT})
"""Annotations that describe the certificate itself and are kept when only the CA bundle changes."""
ROTATE_CA = f"{PREFIX}rotate-authority"
"""Annotation on the custom resource. Each new value requests a CA rotation."""
REMOVE_PREVIOUS_CA = f"{PREFIX}drop-former-authority"
"""Annotation on the custom resource. Setting it to the value of ROTATE_CA ends the overlap period early."""


def ca_annotations(info: CertificateInfo, trusted: tuple[str, ...], trust: int, rotation: str) -> dict[str, str]:
    """Return the annotations of a CA Secret."""
    return {
        **_validity(info), KEY_ID: info.key_id, TRUSTED_KEY_IDS: ",".join(trusted),
        TRUST_REVISION: str(trust), ROTATION: rotation,
    }  # fmt: skip


def leaf_annotations(info: CertificateInfo, subject: str, trust: int) -> dict[str, str]:
    """Return the annotations of a leaf certificate's Secret."""
    return {
        **_validity(info), ISSUER: info.issuer_key_id, FINGERPRINT: info.fingerprint, SUBJECT: subject,
        TRUST_REVISION: str(trust),
    }  # fmt: skip


def parse_ca(annotations: Mapping[str, str]) -> ObservedCA | None:
    """Parse the annotations of a CA Secret. Return None if they are missing and must be restored from its data."""
    if KEY_ID not in annotations or not annotations.get(TRUST_REVISION, "").isdecimal():
        return None
    return ObservedCA(
        key_id=annotations[KEY_ID],
        trusted=tuple(annotations.get(TRUSTED_KEY_IDS, annotations[KEY_ID]).split(",")),
        trust=int(annotations[TRUST_REVISION]),
        not_before=_parse_time(annotations, NOT_BEFORE),
        not_after=_parse_time(annotations, NOT_AFTER),
        rotation=annotations.get(ROTATION, ""),
    )


def parse_leaf(annotations: Mapping[str, str]) -> ObservedCertificate:
    """Parse the annotations of a leaf Secret. A certificate without them counts as expired and is reissued."""
    return ObservedCertificate(
        not_before=_parse_time(annotations, NOT_BEFORE),
        not_after=_parse_time(annotations, NOT_AFTER),
        issuer=annotations.get(ISSUER, ""),
        fingerprint=annotations.get(FINGERPRINT, ""),
        subject=annotations.get(SUBJECT, ""),
        trust=annotations.get(TRUST_REVISION, ""),
    )


def _validity(info: CertificateInfo) -> dict[str, str]:
    return {NOT_BEFORE: timestamp(info.not_before), NOT_AFTER: timestamp(info.not_after)}


def _parse_time(annotations: Mapping[str, str], name: str) -> float:
    with contextlib.suppress(ValueError):
        return datetime.fromisoformat(annotations.get(name, "")).timestamp()
    return 0.0
