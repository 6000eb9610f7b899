"""Annotations of the Secrets that the operator makes: what decisions rest on, so that none needs a key to be read."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from datetime import UTC, datetime

from common.certificates.observation import CertificateInfo, ObservedCA, ObservedCertificate

PREFIX = "triad.dev/"
NOT_BEFORE, NOT_AFTER = f"{PREFIX}not-before", f"{PREFIX}not-after"
KEY_ID, TRUSTED_KEY_IDS, TRUST_REVISION = f"{PREFIX}key-id", f"{PREFIX}trusted-key-ids", f"{PREFIX}trust-revision"
ISSUER, FINGERPRINT, SUBJECT = f"{PREFIX}issuer-key-id", f"{PREFIX}fingerprint", f"{PREFIX}subject"
ROTATION = f"{PREFIX}rotation"
LEAF_ANNOTATIONS = frozenset({NOT_BEFORE, NOT_AFTER, ISSUER, FINGERPRINT, SUBJECT})
"""What stays as it is with a certificate that stays."""
ROTATE_CA = f"{PREFIX}rotate-authority"
"""Annotation of the resource: another value asks for a new authority."""
REMOVE_PREVIOUS_CA = f"{PREFIX}drop-former-authority"
"""Annotation of the resource: the value of that request ends the time in which the former one is trusted as well."""


def ca_annotations(info: CertificateInfo, trusted: tuple[str, ...], trust: int, rotation: str) -> dict[str, str]:
    """The annotations of an authority's Secret."""
    return {
        **_validity(info), KEY_ID: info.key_id, TRUSTED_KEY_IDS: ",".join(trusted),
        TRUST_REVISION: str(trust), ROTATION: rotation,
    }  # fmt: skip


def leaf_annotations(info: CertificateInfo, subject: str, trust: int) -> dict[str, str]:
    """The annotations of a certificate's Secret."""
    return {
        **_validity(info), ISSUER: info.issuer_key_id, FINGERPRINT: info.fingerprint, SUBJECT: subject,
        TRUST_REVISION: str(trust),
    }  # fmt: skip


def parse_ca(annotations: Mapping[str, str]) -> ObservedCA | None:
    """What the annotations say; None where somebody took them away, and it has to be read anew."""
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
    """What the annotations say; without them it counts as expired, and is made anew."""
    return ObservedCertificate(
        not_before=_parse_time(annotations, NOT_BEFORE),
        not_after=_parse_time(annotations, NOT_AFTER),
        issuer=annotations.get(ISSUER, ""),
        fingerprint=annotations.get(FINGERPRINT, ""),
        subject=annotations.get(SUBJECT, ""),
        trust=annotations.get(TRUST_REVISION, ""),
    )


def _validity(info: CertificateInfo) -> dict[str, str]:
    return {NOT_BEFORE: _format_time(info.not_before), NOT_AFTER: _format_time(info.not_after)}


def _format_time(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def _parse_time(annotations: Mapping[str, str], name: str) -> float:
    with contextlib.suppress(ValueError):
        return datetime.fromisoformat(annotations.get(name, "")).timestamp()
    return 0.0
