"""What an administrator looks at before the first node gets another minor or major version."""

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
    """Why an upgrade does not begin, in words that follow on "before 9.2.0 comes,"."""

    code: str
    message: str
    prerequisite: UpgradePrerequisite | None = None
    """What does away with it."""


UpgradeCheck = Callable[[Observation, Version], UpgradeBlocker | None]


def check_single_version(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Three versions in one cluster are supported by nobody. Where a node cannot start on the present one, a patch
    release may be the cure, which waits for nothing.
    """
    newest = observed.newest_started_version
    behind = [n.name for n in observed.cluster.nodes if n.version != str(newest)] if observed.cluster else []
    return (
        UpgradeBlocker(UPGRADE_WAITS, f"{format_names(behind)} must be on {newest} as the others are")
        if behind
        else None
    )


def check_all_nodes_joined(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """A node that is away would come back as the second one that is missing, on another version than expected."""
    if observed.cluster is None or not observed.cluster.formed:
        return UpgradeBlocker(UPGRADE_WAITS, "the cluster must answer")
    return (
        UpgradeBlocker(UPGRADE_WAITS, f"{format_names(observed.missing)} must have joined")
        if observed.missing
        else None
    )


def check_health_not_red(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """What is red before an upgrade is harder to mend after it."""
    health = observed.cluster.health if observed.cluster else None
    return (
        UpgradeBlocker(UPGRADE_WAITS, "every shard must have a started copy")
        if health and health.status == "red"
        else None
    )


def check_no_running_snapshot(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """A snapshot that nodes of two versions write was the ruin of later ones. Source: crate-operator #61."""
    running = observed.cluster.snapshots if observed.cluster else ()
    return UpgradeBlocker(UPGRADE_WAITS, f"the snapshot {format_names(running)} must be done") if running else None


def check_readiness_known(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """No news is not that nothing is."""
    survey = observed.cluster.survey if observed.cluster else None
    return (
        UpgradeBlocker(UPGRADE_WAITS, f"Elasticsearch must answer ({survey.error})")
        if survey and survey.error
        else None
    )


def check_system_features(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Elasticsearch's own indices have a form that belongs to a major version, and a call that renews it.

    Source: Elasticsearch, "Feature migration APIs".
    """
    match observed.cluster.survey.features if observed.cluster and observed.cluster.survey else "":
        case "MIGRATION_NEEDED":
            return UpgradeBlocker(UPGRADE_WAITS, "Elasticsearch's own indices get a new form", MigrateFeatures())
        case "IN_PROGRESS":
            return UpgradeBlocker(UPGRADE_WAITS, "Elasticsearch's own indices get a new form")
        case "ERROR":
            return UpgradeBlocker(
                "FeatureMigrationFailed",
                "Elasticsearch's own indices must get a new form, which failed: GET _migration/system_features says "
                "why, POST tries again",
            )
    return None


def check_index_versions(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """A node ends at its start over an index of two major versions before; then it is too late to reindex it."""
    survey = observed.cluster.survey if observed.cluster else None
    if survey is None or not survey.incompatible_indices:
        return None
    or_kept = "" if desired.major < 9 else ", or made read-only (PUT <index>/_block/write)"
    return UpgradeBlocker(
        "IndicesTooOld",
        f"these indices of Elasticsearch {desired.major - 2} or older must be reindexed or deleted{or_kept}: "
        f"{format_names(survey.incompatible_indices, 20)}",
    )


def check_deprecations(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Source: Elasticsearch, "Deprecation info APIs": what is critical must be mended before the next major version."""
    survey = observed.cluster.survey if observed.cluster else None
    if survey is None or not survey.deprecated:
        return None
    return UpgradeBlocker(
        "DeprecationsCritical",
        f"this must be mended (GET _migration/deprecations says how): {'; '.join(survey.deprecated[:5])}"[:1000],
    )


def check_pre_upgrade_snapshot(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """It is taken when nothing else stands in the way any more, so it is a fresh one."""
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
"""In the order in which they are looked at; the first that finds something holds the version back."""


def upgrade_pending(observed: Observation) -> bool:
    """Whether another minor or major version is asked for that the templates do not say yet."""
    newest, desired = observed.newest_started_version, observed.version
    if newest is None or desired is None or desired[:2] <= newest[:2]:
        return False
    return not any(w.version == desired for w in observed.workloads)


def pending_major_upgrade(observed: Observation) -> tuple[Version, Version] | None:
    """From which version to which, while another major one is waited for: it is asked what stands in the way."""
    newest, desired = observed.newest_started_version, observed.version
    if newest is None or desired is None or desired.major <= newest.major or not upgrade_pending(observed):
        return None
    return newest, desired
