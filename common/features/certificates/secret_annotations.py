"""Annotations of managed certificate Secrets, which let rules decide without reading any private key."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from datetime import datetime

import msgspec

from common.features.certificates.observation import CertificateInfo, ObservedCA, ObservedCertificate, PreviousCA
from common.keys import core_keys, user_keys
from common.text import timestamp
from common.workload.manifests import decode_or_none

NOT_BEFORE = core_keys.NOT_BEFORE
NOT_AFTER = core_keys.NOT_AFTER
KEY_ID = core_keys.KEY_ID
TRUSTED_KEY_IDS = core_keys.TRUSTED_KEY_IDS
TRUST_REVISION = core_keys.TRUST_REVISION
ISSUER = core_keys.ISSUER_KEY_ID
FINGERPRINT = core_keys.FINGERPRINT
SUBJECT = core_keys.SUBJECT
ROTATION = core_keys.ROTATION
ISSUING_KEY_ID = core_keys.ISSUING_KEY_ID
"""The newest CA that every pod is known to trust."""
PREVIOUS_CAS = core_keys.PREVIOUS_CAS
SPENT_REMOVAL = core_keys.SPENT_DROP_REQUEST
CROSS_SIGNER = core_keys.CROSS_SIGNER
LEAF_ANNOTATIONS = frozenset({NOT_BEFORE, NOT_AFTER, ISSUER, FINGERPRINT, SUBJECT, CROSS_SIGNER})
"""Annotations that describe the certificate itself and are kept when only the CA bundle changes."""
ROTATE_CA = user_keys.ROTATE_CA
"""Annotation on the custom resource. Each new value requests a CA rotation."""
REMOVE_PREVIOUS_CA = user_keys.REMOVE_PREVIOUS_CA
"""Annotation on the custom resource. The value of ROTATE_CA, or a new one after the rotation, ends the overlap."""


def ca_annotations(info: CertificateInfo, trusted: tuple[str, ...], trust: int, rotation: str) -> dict[str, str]:
    """Return the annotations of a CA Secret."""
    return {
        **_validity(info),
        KEY_ID: info.key_id,
        TRUSTED_KEY_IDS: ",".join(trusted),
        TRUST_REVISION: str(trust),
        ROTATION: rotation,
    }


def overlap_annotations(ca: ObservedCA) -> dict[str, str]:
    """Return the annotations that a CA Secret has in addition while previous CAs are trusted."""
    if not ca.previous:
        return {}
    return {
        PREVIOUS_CAS: msgspec.json.encode(ca.previous).decode(),
        ISSUING_KEY_ID: ca.issuing,
        SPENT_REMOVAL: ca.spent_removal,
    }


def leaf_annotations(info: CertificateInfo, subject: str, trust: int) -> dict[str, str]:
    """Return the annotations of a leaf certificate's Secret."""
    return {
        **_validity(info),
        ISSUER: info.issuer_key_id,
        FINGERPRINT: info.fingerprint,
        SUBJECT: subject,
        TRUST_REVISION: str(trust),
    }


def parse_ca(annotations: Mapping[str, str]) -> ObservedCA | None:
    """Parse the annotations of a CA Secret. Return None if they are missing and must be restored from its data."""
    if KEY_ID not in annotations or not annotations.get(TRUST_REVISION, "").isdecimal():
        return None
    trusted = tuple(annotations.get(TRUSTED_KEY_IDS, annotations[KEY_ID]).split(","))
    # An apply does not remove the annotations with which a Secret was created, so these can be outdated.
    previous = tuple(ca for ca in _parse_previous(annotations) if ca.key_id in trusted)
    issuing = annotations.get(ISSUING_KEY_ID, "")
    return ObservedCA(
        key_id=annotations[KEY_ID],
        trusted=trusted,
        trust=int(annotations[TRUST_REVISION]),
        not_before=_parse_time(annotations, NOT_BEFORE),
        not_after=_parse_time(annotations, NOT_AFTER),
        rotation=annotations.get(ROTATION, ""),
        previous=previous,
        lacks_schedule=not {annotations[KEY_ID], *(ca.key_id for ca in previous)}.issuperset(trusted),
        issuing=issuing if issuing in trusted else "",
        spent_removal=annotations.get(SPENT_REMOVAL, ""),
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
        cross_signer=annotations.get(CROSS_SIGNER, ""),
    )


def _parse_previous(annotations: Mapping[str, str]) -> list[PreviousCA]:
    return decode_or_none(annotations.get(PREVIOUS_CAS, "[]"), list[PreviousCA]) or []


def _validity(info: CertificateInfo) -> dict[str, str]:
    return {NOT_BEFORE: timestamp(info.not_before), NOT_AFTER: timestamp(info.not_after)}


def _parse_time(annotations: Mapping[str, str], name: str) -> float:
    with contextlib.suppress(ValueError):
        return datetime.fromisoformat(annotations.get(name, "")).timestamp()
    return 0.0
