"""Checks that must pass before a minor or major upgrade starts."""

from __future__ import annotations

from collections.abc import Callable

from msgspec import Struct

from common.sdk import Apply, format_names
from es_operator.api.versions import Version
from es_operator.backup.rules import pre_upgrade_job_name, pre_upgrade_snapshot
from es_operator.cluster.calls import MigrateFeatures
from es_operator.cluster.observation import Observation
from es_operator.settings.observation import flatten_settings
from es_operator.upgrade.observation import UpgradePrerequisite

UPGRADE_WAITS = "UpgradeWaits"
MIGRATION_CHECKS = "MigrationChecks"
BACKING_INDEX_PREFIX = ".ds-"
REALM_DEPRECATION = "Security realm settings structure changed"
"""What 6.8 reports for any realm, including the two that the operator declares and rewrites for 7."""
REALMS_PREFIX = "xpack.security.authc.realms."
REALM_TYPES = frozenset({"active_directory", "file", "kerberos", "ldap", "native", "oidc", "pki", "saml"})


class UpgradeBlocker(Struct, frozen=True):
    """Why an upgrade cannot start. The message follows "The upgrade to 9.2.0 is waiting:"."""

    code: str
    message: str
    prerequisite: UpgradePrerequisite | None = None
    """The action that removes the blocker."""
    rule: str = ""
    """The name under which a user can skip the check; empty if it cannot be skipped."""
    imminent: bool = False
    """Whether the blocker is expected to go away without a restart or a manual action."""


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
    if not observed.missing:
        return None
    return UpgradeBlocker(UPGRADE_WAITS, f"{format_names(observed.missing)} must join", rule="NodesMissing")


def check_health_not_red(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require that the cluster is not red, which is harder to fix after an upgrade."""
    if observed.health and observed.health.status == "red":
        return UpgradeBlocker(UPGRADE_WAITS, "every shard must have a started copy", rule="Red")
    return None


def check_readiness_known(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require an answer to the upgrade checks, because a failed check does not mean that there are no problems."""
    survey = observed.cluster.survey if observed.cluster else None
    if survey and survey.error:
        return UpgradeBlocker(UPGRADE_WAITS, f"Elasticsearch must answer the upgrade checks ({survey.error})")
    if survey and survey.migration_error:
        message = f"Elasticsearch must answer the upgrade checks ({survey.migration_error})"
        return UpgradeBlocker(UPGRADE_WAITS, message, rule=MIGRATION_CHECKS)
    return None


def check_system_features(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Migrate the system indices before a major upgrade. Source: Elasticsearch, "Feature migration APIs"."""
    match observed.cluster.survey.features if observed.cluster and observed.cluster.survey else "":
        case "MIGRATION_NEEDED" | "IN_PROGRESS" as status:
            start = MigrateFeatures() if status == "MIGRATION_NEEDED" else None
            message = "the system indices are being migrated"
            return UpgradeBlocker(UPGRADE_WAITS, message, start, MIGRATION_CHECKS, imminent=True)
        case "ERROR":
            return UpgradeBlocker(
                "FeatureMigrationFailed",
                "the migration of the system indices failed. See GET _migration/system_features for the cause, "
                "and POST to it to retry.",
                rule="FeatureMigrationFailed",
            )
    return None


def check_index_versions(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require that no index is two majors old. A node would exit at startup, when it is too late to reindex."""
    survey = observed.cluster.survey if observed.cluster else None
    if survey is None or not survey.incompatible_indices:
        return None
    or_kept = "" if desired.major < 9 else ", or made read-only (PUT <index>/_block/write)"
    message = (
        f"these indices from Elasticsearch {desired.major - 2} or older must be reindexed or deleted{or_kept}: "
        f"{format_names(survey.incompatible_indices, 20)}"
    )
    if any(name.startswith(BACKING_INDEX_PREFIX) for name in survey.incompatible_indices):
        message += ". If one is a data stream's write index, roll the stream over first (POST <data stream>/_rollover)."
    return UpgradeBlocker("IndicesTooOld", message)


def check_deprecations(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require that no critical deprecation remains. Source: Elasticsearch, "Deprecation info APIs"."""
    survey = observed.cluster.survey if observed.cluster else None
    found = list(survey.deprecated if survey else ())
    if REALM_DEPRECATION in found:
        found.remove(REALM_DEPRECATION)
        if realms := _realms_in_6_format(observed):
            remedy = f"remove {format_names(realms)} from config, and add them after the upgrade as <type>.<name>"
            found.insert(0, f"{REALM_DEPRECATION} ({remedy})")
    if not found:
        return None
    message = f"these deprecations must be fixed (see GET _migration/deprecations): {'; '.join(found[:5])}"
    return UpgradeBlocker("DeprecationsCritical", message[:1000], rule="DeprecationsCritical")


def _realms_in_6_format(observed: Observation) -> list[str]:
    """Return the user's realms that 7 would not start with, because their settings do not begin with a realm type."""
    configs = (observed.hub.config, *(node_set.config for node_set in observed.hub.node_sets))
    names = (name for config in configs for name in flatten_settings(config) if name.startswith(REALMS_PREFIX))
    paths = (name.removeprefix(REALMS_PREFIX).split(".") for name in names)
    return sorted({REALMS_PREFIX + path[0] for path in paths if path[0] not in REALM_TYPES or len(path) < 3})


def check_pre_upgrade_snapshot(observed: Observation, desired: Version) -> UpgradeBlocker | None:
    """Require a snapshot. This check comes last, so that the snapshot is recent."""
    missing = pre_upgrade_snapshot(observed, desired)
    if missing is None:
        return None
    start = None if missing.job is None else Apply(missing.job)
    first = observed.snapshots.run(pre_upgrade_job_name(observed, desired, attempt=1))
    going_well = start is not None if first is None else first.running and not first.complaint
    lacks_access = any(
        pod.s3_access != w.s3_access for w in observed.workloads for pod in observed.outdated if pod.group == w.name
    )
    return UpgradeBlocker(UPGRADE_WAITS, missing.why, start, "PreUpgradeSnapshot", going_well and not lacks_access)


UPGRADE_CHECKS: tuple[UpgradeCheck, ...] = (
    check_single_version,
    check_all_nodes_joined,
    check_health_not_red,
    check_readiness_known,
    check_system_features,
    check_index_versions,
    check_deprecations,
    check_pre_upgrade_snapshot,
)
"""The checks in order. The first one that fails blocks the upgrade."""


def upgrade_pending(observed: Observation) -> bool:
    """Whether a minor or major upgrade is requested that no template has yet."""
    newest = observed.newest_started_version
    desired = observed.version
    if newest is None or desired is None or desired[:2] <= newest[:2]:
        return False
    return not any(w.version == desired for w in observed.workloads)


def pending_major_upgrade(observed: Observation) -> tuple[Version, Version] | None:
    """Return the current and requested versions while a major upgrade is waiting for its checks."""
    newest = observed.newest_started_version
    desired = observed.version
    if newest is None or desired is None or desired.major <= newest.major or not upgrade_pending(observed):
        return None
    return newest, desired
