"""What a rehearsal stores between reconciles. Pure.

The specs are in the status, which only the operator may write: a spec that a user could plant would bypass the
admission policies.
"""

from __future__ import annotations

import base64
import zlib

import msgspec
from msgspec import Struct

from common.control.plan import Reason
from common.json_types import JsonDict
from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.limits.compression import decompress
from common.workload.manifests import decode_or

COPY_PROGRESS = core_keys.REHEARSAL_PROGRESS
MAX_RECORD_BYTES = 16 << 20


class Record(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """The value of `status.record`, which is removed at the end."""

    manifest: JsonDict = {}
    """The copy to create. It is fixed at the start, so it does not follow the original."""
    edit: JsonDict = {}
    """The edit, as a merge patch of the copy."""
    policies: tuple[JsonDict, ...] = ()
    """The NetworkPolicies that must exist for as long as the copy and the check do."""
    omitted_fields: tuple[str, ...] = ()
    """The edited fields that do not reach the copy."""
    original_generation: int = 0
    original_class_sequence: int = 0
    """With the generation, it identifies the original's spec."""
    copy_uid: str = ""
    claim_prefixes: frozenset[str] = frozenset()
    """The names of the copy's PVCs, without the ordinal."""
    fingerprint: JsonDict | None = None
    """The data before the edit."""
    warnings: tuple[str, ...] = ()
    """What the conditions of the copy reported before the edit."""
    faults: dict[str, float] = {}
    """Since when each current fault has lasted, by its reason."""
    last_crash: str = ""
    """It outlasts a pod that the cluster's rules replace."""
    restarts: dict[str, int] = {}
    """The restarts of each pod when the edit had been rolled out, by UID."""
    healthy_since: float | None = None
    failure: Reason | None = None

    def encode(self) -> str:
        """Return the value to store."""
        return base64.b64encode(zlib.compress(msgspec.json.encode(self, order="sorted"))).decode()


def decode_record(encoded: str) -> Record:
    """Return a stored record, or an empty one if it is missing or damaged."""
    try:
        return decode_or(decompress(base64.b64decode(encoded), MAX_RECORD_BYTES), Record())
    except ValueError, zlib.error:
        return Record()


class CopyProgress(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """An annotation of the copy, which each call writes along with its effect."""

    prepared: bool = False
    unchecked: tuple[str, ...] = ()
    failure: Reason | None = None
    """Why it cannot be prepared."""
    edited: bool = False

    def annotation(self) -> JsonDict:
        """Return the annotation."""
        return {COPY_PROGRESS: msgspec.json.encode(self).decode()}


def copy_progress(copy: ObjectMeta) -> CopyProgress:
    """Return what has been done to a copy."""
    return decode_or(copy.annotations.get(COPY_PROGRESS, ""), CopyProgress())
