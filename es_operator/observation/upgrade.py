"""The release that pod templates use, and what Elasticsearch reports before a major upgrade."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

from common.control.plan import Apply, Call, Reason
from es_operator.api.versions import Version

FeatureMigrationStatus = Literal["", "NO_MIGRATION_NEEDED", "MIGRATION_NEEDED", "IN_PROGRESS", "ERROR"]


class UpgradeObservation(Struct, frozen=True, kw_only=True):
    """What Elasticsearch says of a cluster that is to get another major version."""

    incompatible_indices: tuple[str, ...] = ()
    """Indices that the wanted version cannot open."""
    deprecated: tuple[str, ...] = ()
    """What is in use and gone in the next major version: what has to be mended first, in Elasticsearch's words."""
    error: str = ""
    """The question that it could not answer now: then nobody knows what is in the way."""
    features: FeatureMigrationStatus = ""
    """Whether its own (system) indices must be brought into another form first; empty where it has no word for it."""


UpgradePrerequisite = Call | Apply


class Release(Struct, frozen=True, kw_only=True):
    """What the templates of the nodes' pods are to say now."""

    version: Version
    image: str
    blocker: Reason | None = None
    """Why it is not what is asked for, or not yet."""
    prerequisite: UpgradePrerequisite | None = None
    """What comes before, when nothing else is to be done."""
