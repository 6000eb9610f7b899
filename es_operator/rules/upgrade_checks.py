"""Checks that must pass before a minor or major upgrade starts."""

from __future__ import annotations

from collections.abc import Callable

from msgspec import Struct

from common.control.outcome import format_names
from common.control.plan import Apply
from es_operator.api.versions import Version
from es_operator.observation.calls import MigrateFeatures
from es_operator.observation.cluster import Observation
from es_operator.observation.upgrade import UpgradePrerequisite
from es_operator.rules.backup import pre_upgrade_snapshot

UPGRADE_WAITS = "UpgradeWaits"


class UpgradeBlocker(Struct, frozen=True):
    """Why an upgrade cannot start. The message follows "The upgrade to 9.2.0 is waiting:"."""

    code: str
    message: str
    prerequisite: UpgradePrerequisite | None = None
    """The action that removes the blocker."""


UpgradeCheck = Callable[[Observation, Version], UpgradeBlocker | None]


def check_single_version(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require that all nodes run one version, because three versions in a cluster are not supported."""
    newest = observed.newest_started_version
    behind = [n.name for n in observed.cluster.nodes if n.version != str(newest)] if observed.cluster else []
    return UpgradeBlocker(UPGRADE_WAITS, f"{format_names(behind)} must run {newest} first") if behind else None


def check_all_nodes_joined(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require that all nodes have joined. Otherwise the first restart would take a second node down."""
    if observed.cluster is None or not observed.cluster.formed:
        return UpgradeBlocker(UPGRADE_WAITS, "the cluster must respond")
    return UpgradeBlocker(UPGRADE_WAITS, f"{format_names(observed.missing)} must join") if observed.missing else None


def check_health_not_red(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require that the cluster is not red, which is harder to fix after an upgrade."""
    health = observed.cluster.health if observed.cluster else None
    if health and health.status == "red":
        return UpgradeBlocker(UPGRADE_WAITS, "every shard must have a started copy")
    return None


def check_no_running_snapshot(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require that no snapshot is running. One written by two versions can break later ones (crate-operator #61)."""
    running = observed.cluster.snapshots if observed.cluster else ()
    return UpgradeBlocker(UPGRADE_WAITS, f"snapshot {format_names(running)} must finish") if running else None


def check_readiness_known(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require an answer to the upgrade checks, because a failed check does not mean that there are no problems."""
    survey = observed.cluster.survey if observed.cluster else None
    if survey and survey.error:
        return UpgradeBlocker(UPGRADE_WAITS, f"Elasticsearch must answer the upgrade checks ({survey.error})")
    return None


def check_system_features(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Migrate the system indices before a major upgrade. Source: Elasticsearch, "Feature migration APIs"."""
    match observed.cluster.survey.features if observed.cluster and observed.cluster.survey else "":
        case "MIGRATION_NEEDED":
            return UpgradeBlocker(UPGRADE_WAITS, "the system indices are being migrated", MigrateFeatures())
        case "IN_PROGRESS":
            return UpgradeBlocker(UPGRADE_WAITS, "the system indices are being migrated")
        case "ERROR":
            return UpgradeBlocker(
                "FeatureMigrationFailed",
                "the migration of the system indices failed. See GET _migration/system_features for the cause, "
                "and POST to it to retry.",
            )
    return None


def check_index_versions(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require that no index is two majors old. A node would exit at startup, when it is too late to reindex."""
    survey = observed.cluster.survey if observed.cluster else None
    if survey is None or not survey.incompatible_indices:
        return None
    or_kept = "" if desired.major < 9 else ", or made read-only (PUT <index>/_block/write)"
    return UpgradeBlocker(
        "IndicesTooOld",
        f"these indices from Elasticsearch {desired.major - 2} or older must be reindexed or deleted{or_kept}: "
        f"{format_names(survey.incompatible_indices, 20)}",
    )


def check_deprecations(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require that no critical deprecation remains. Source: Elasticsearch, "Deprecation info APIs"."""
    survey = observed.cluster.survey if observed.cluster else None
    if survey is None or not survey.deprecated:
        return None
    message = f"these deprecations must be fixed (see GET _migration/deprecations): {'; '.join(survey.deprecated[:5])}"
    return UpgradeBlocker("DeprecationsCritical", message[:1000])


def check_pre_upgrade_snapshot(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require a snapshot. This check comes last, so that the snapshot is recent."""
    missing = pre_upgrade_snapshot(observed, desired)
    if missing is None:
        return None
    return UpgradeBlocker(UPGRADE_WAITS, missing.why, None if missing.job is None else Apply(missing.job))


UPGRADE_CHECKS: tuple[UpgradeCheck, ...] = (
    check_single_version,
    check_all_nodes_joined,
    check_health_not_red,
    check_no_running_snapshot,
    check_readiness_known,
    check_system_features,
    check_index_versions,
    check_deprecations,
    check_pre_upgrade_snapshot,
)
"""The checks in order. The first one that fails blocks the upgrade."""


def upgrade_pending(observed: Observation) -> bool:
    """Whether a minor or major upgrade is requested that no template has yet."""
    newest, desired = observed.newest_started_version, observed.version
    if newest is None or desired is None or desired[:2] <= newest[:2]:
        return False
    return not any(w.version == desired for w in observed.workloads)


def pending_major_upgrade(observed: Observation) -> tuple[Version, Version] | None:
    """Return the current and requested versions while a major upgrade is waiting for its checks."""
    newest, desired = observed.newest_started_version, observed.version
    if newest is None or desired is None or desired.major <= newest.major or not upgrade_pending(observed):
        return None
    return newest, desired
