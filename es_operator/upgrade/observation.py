"""The release that pod templates use, and what Elasticsearch reports before a major upgrade."""

from __future__ import annotations

from typing import Literal

from msgspec import Struct

from common.sdk import Apply, Call, Reason
from es_operator.api.versions import Version

FeatureMigrationStatus = Literal["", "NO_MIGRATION_NEEDED", "MIGRATION_NEEDED", "IN_PROGRESS", "ERROR"]


class UpgradeObservation(Struct, frozen=True, kw_only=True):
    """The results of the checks before a major upgrade."""

    incompatible_indices: tuple[str, ...] = ()
    """Indices that the desired version cannot open."""
    deprecated: tuple[str, ...] = ()
    """Elasticsearch's messages about critical deprecations, which have to be resolved first."""
    error: str = ""
    """Why the versions of the indices are unknown."""
    features: FeatureMigrationStatus = ""
    """The migration status of the system indices; empty if the version has no such API."""
    migration_error: str = ""
    """Why the deprecations or the migration status are unknown."""


UpgradePrerequisite = Call | Apply


class Release(Struct, frozen=True, kw_only=True):
    """The version and image that the pod templates should use now."""

    version: Version
    image: str
    blocker: Reason | None = None
    """Why this is not the requested version yet."""
    prerequisite: UpgradePrerequisite | None = None
    """A step that has to run before the upgrade, once nothing else is pending."""
    imminent: bool = False
    """Whether the upgrade only waits for preparations that are going well, so that other restarts can wait for it."""
    deferred: bool = False
    """Whether the upgrade waits for a maintenance window."""
