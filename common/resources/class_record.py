"""What a cluster has taken from its class. Pure.

The record is in the status, which only the operator may write: one that a user could plant would bypass the admission
policies that guard `spec`. Where the CRD would prune a status field, it is the message of a condition.
"""

from __future__ import annotations

import base64
import zlib
from functools import lru_cache
from typing import Annotated

import msgspec
from msgspec import Meta, Struct

from common.json_types import JsonDict, JsonMapping
from common.limits.compression import decompress
from common.resources.fields import Quantity, doc, matching

FIELD = "class"
CLASS_RECORDED = "ClassRecorded"
MAX_RECORD_BYTES = 1 << 20
MAX_ENCODED_BYTES = 32000  # the message of a condition has at most 32768

ClassName = Annotated[
    Annotated[str, matching(r"([a-z0-9]([-.a-z0-9]*[a-z0-9])?)?", "a name such as standard"), Meta(max_length=253)]
    | None,
    doc(
        "Class that supplies defaults and limits. If unset, a new cluster gets the default class, and an existing one "
        "keeps its class. An empty string means no class."
    ),
]
VersionPrefix = Annotated[str, matching(r"\w[\w.-]{0,63}", 'a version such as "3.6" or "3.6.16"'), Meta(max_length=64)]


class Limits(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """Edits that break a limit are rejected. A cluster that already breaks one keeps running."""

    versions: Annotated[
        tuple[VersionPrefix, ...],
        doc('Allowed versions. "3.6" allows every 3.6.x. If unset, all are allowed.'),
        Meta(max_length=64),
    ] = ()
    min_size: Annotated[int, doc("Smallest number of members, nodes or replicas."), Meta(ge=0)] = 0
    backups_required: Annotated[bool, doc("Whether each cluster must have a schedule that backs up all its data.")] = (
        False
    )
    max_volume_size: Annotated[
        Quantity | None, doc("Largest volume of a member. Automatic growth also stops at this size.")
    ] = None


class ClassRecord(Struct, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """One revision of a class, as resolved for one cluster. The names of the fields are stored."""

    name: str
    revision: str
    """Empty while a recreated cluster keeps the version of its data, and so matches no revision."""
    defaults: JsonDict = {}
    """Part of the cluster's spec."""
    annotations: dict[str, str] = {}
    limits: Limits = Limits()
    backups: JsonDict = {}
    """The class's field of that name, so that the cluster's credentials are renewed without the class."""
    backups_since: str = ""
    """When the class last changed how the snapshots are taken. Each schedule takes one as soon as that has passed."""
    schedules: list[JsonDict] = []
    """The schedules of a kind that has them in resources of their own."""
    searched: list[JsonDict] = []
    """The destinations of other revisions in which a new cluster may have its newest backups."""
    crd_defaults: JsonDict = {}
    """By dotted path, the values that the installed CRD fills in."""
    sequence: int = 0
    """Counts the revisions that the cluster has taken, because they do not change its generation."""


class RecordedClass(Struct, frozen=True, kw_only=True):
    """The class of the cluster. The conditions say whether this revision has been reconciled."""

    name: Annotated[str, doc("Name of the class.")]
    revision: Annotated[str, doc("Revision of the class that the cluster has taken.")] = ""
    record: Annotated[str, doc("Its defaults and limits for this cluster, as zlib-compressed JSON in base64.")] = ""


def encode_record(record: ClassRecord) -> str:
    """Return the text that is stored."""
    return base64.b64encode(zlib.compress(msgspec.json.encode(record, order="sorted"))).decode()


def stored_record(status: JsonMapping) -> ClassRecord | None:
    """Return the record in a status, or None if there is none. It is shared, and must not be modified."""
    if isinstance(recorded := status.get(FIELD), dict):
        return _decoded(str(recorded.get("record", "")))
    conditions = status.get("conditions")
    for condition in conditions if isinstance(conditions, list) else ():
        if isinstance(condition, dict) and condition.get("type") == CLASS_RECORDED:
            return _decoded(str(condition.get("message", "")))
    return None


@lru_cache(maxsize=2048)
def _decoded(encoded: str) -> ClassRecord | None:
    try:
        return msgspec.json.decode(decompress(base64.b64decode(encoded), MAX_RECORD_BYTES), type=ClassRecord)
    except ValueError, zlib.error, msgspec.MsgspecError:
        return None
