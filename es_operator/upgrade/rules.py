"""Decides which version the pods run, and what must happen before an upgrade."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from common.sdk import Apply, Exemption, Operation, OperationType, Plan, Reason, step
from common.sdk.operations import waits_for_window
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.api.versions import Version, can_share_cluster, upgrade_error
from es_operator.cluster.observation import Observation
from es_operator.membership.remediation import is_stuck_pending
from es_operator.operations.admission import base_gate, with_admission
from es_operator.rollout.overrides import is_skipped, unless_skipped, with_hint
from es_operator.upgrade.checks import UPGRADE_CHECKS, UPGRADE_WAITS, UpgradeBlocker
from es_operator.upgrade.observation import Release
from es_operator.workload.objects import image_for_version

UPGRADE_REFUSED = "UpgradeRefused"
DOWNGRADE_REFUSED = "DowngradeRefused"
UPGRADE_POLL_SECONDS = 30.0  # the pre-upgrade checks ask every node for its settings
_PRE_UPGRADE_SNAPSHOT = Operation(OperationType.SNAPSHOT, "the snapshot before the upgrade", identity="upgrade")


def target_release(observed: Observation) -> Release:
    """Return the requested version, or the current one while the upgrade is blocked.

    A version change can be reverted or replaced until a node has started on it. Remediation and scaling continue.
    """
    desired = observed.version
    assert desired is not None  # noqa: S101 - check_version has passed
    requested = Release(version=desired, image=desired_image(observed.hub, desired))
    versions = (observed.newest_started_version, *_starting_versions(observed), *_unrecorded_versions(observed))
    newest = max((v for v in versions if v is not None), default=None)
    if newest is None or desired == newest:
        return requested
    if desired < newest:
        return _blocked_release(observed, newest, Reason(DOWNGRADE_REFUSED, _downgrade_message(observed, newest)))
    # This applies even without a known cluster, because a node writes its version to its volume before it joins.
    if (refusal := _refusal(observed, newest, desired)) is not None:
        return _blocked_release(observed, newest, refusal)
    if not observed.cluster_uuid or _upgrade_started(observed, desired):
        return requested
    return _postponed_release(observed, newest, desired) or requested


def _postponed_release(observed: Observation, newest: Version, desired: Version) -> Release | None:
    """Stay on the current version until the checks pass and it is the upgrade's turn.

    The template must not change earlier, or an evicted pod would start the upgrade. What the user has to fix is
    reported before the window.
    """
    checks = () if desired[:2] == newest[:2] else UPGRADE_CHECKS  # a patch upgrade may be what fixes the cluster
    blockers = (blocker for check in checks if (blocker := check(observed, desired)) is not None)
    found = next((blocker for blocker in blockers if not _is_skipped(observed, blocker)), None)
    if waits_for_window(observed.operations.window, requested_upgrade(observed)):
        problem = None if found is None or found.code == UPGRADE_WAITS else _describe_blocker(found, desired)
        return replace(_blocked_release(observed, newest, problem), deferred=True)
    if found is None or found.prerequisite is not None:
        found = _awaited_operation(observed) or found
    if found is None:
        return None
    blocked = _blocked_release(observed, newest, _describe_blocker(found, desired))
    return replace(blocked, prerequisite=found.prerequisite, imminent=found.imminent)


def requested_upgrade(observed: Observation) -> Operation:
    """Return the operation that gives the templates spec.version."""
    exemptions = []
    if is_skipped(observed, "SnapshotRuns") or is_skipped(observed, UPGRADE_WAITS):
        exemptions.append(Exemption.CHECK_SKIPPED)
    if _newest_version_crashes(observed):
        exemptions.append(Exemption.ROLLBACK)
    description = f"the upgrade to {observed.version}"
    return Operation(OperationType.UPGRADE, description, exemptions=tuple(exemptions), identity="next")


def _newest_version_crashes(observed: Observation) -> bool:
    """Whether nodes exit on a version that no ready pod runs. They cannot go back, so only an upgrade repairs them."""
    newest = observed.newest_started_version
    pods = [pod for pod in observed.pods if (observed.template_version(pod) or pod.version) == newest]
    crashes = any(pod.started and pod.failure_reason and not pod.terminating for pod in pods)
    return crashes and newest not in observed.running_versions and not any(pod.ready for pod in pods)


def _awaited_operation(observed: Observation) -> UpgradeBlocker | None:
    """A snapshot that two versions have written can break later ones (crate-operator #61).

    A pause changes no template anyway, and the nodes of a hibernated cluster start with the newest one.
    """
    blocker = base_gate(observed).blocker(requested_upgrade(observed))
    if blocker is None or blocker.type is OperationType.PAUSE or observed.operations.hibernation.stopped:
        return None
    rule = "SnapshotRuns" if blocker.type is OperationType.SNAPSHOT else ""
    return UpgradeBlocker(UPGRADE_WAITS, f"{blocker.description} must finish", rule=rule)


def _refusal(observed: Observation, newest: Version, desired: Version) -> Reason | None:
    """Refuse a version that cannot follow the running ones, and one that may but is not supported, unless skipped.

    Support is not questioned again once a template has the version: a node may start on it at any moment, and an
    earlier release of the operator or an annotation that is gone may have allowed it.
    """
    for running in (min((*observed.running_versions, newest)), newest):
        if not can_share_cluster(running, desired):
            return Reason(UPGRADE_REFUSED, f"spec.version: {upgrade_error(running, desired)}")
    if _upgrade_started(observed, desired):
        return None
    error = upgrade_error(newest, desired)
    return unless_skipped(observed, Reason(UPGRADE_REFUSED, f"spec.version: {error}")) if error else None


def _is_skipped(observed: Observation, blocker: UpgradeBlocker) -> bool:
    return bool(blocker.rule) and (is_skipped(observed, blocker.rule) or is_skipped(observed, blocker.code))


def _starting_versions(observed: Observation) -> Iterator[Version | None]:
    """Yield the versions of pods that are about to start. An edit no longer affects them, unless they fail to start.

    During the first start a terminating pod counts too, because its successor may be created before an edit is applied.
    """
    pods = (p for p in observed.pods if not p.terminating or observed.newest_started_version is None)
    return (
        observed.template_version(p)
        for p in pods
        if not (p.started or p.failure_reason or is_stuck_pending(observed, p))
    )


def _unrecorded_versions(observed: Observation) -> list[Version | None]:
    """Return the templates' versions if nodes have run but every record of their version is lost."""
    lost = observed.cluster_uuid and observed.newest_started_version is None
    return [w.version for w in observed.workloads if lost and w.kind == "StatefulSet"]


def desired_image(hub: ElasticsearchClusterSpec, version: Version) -> str:
    """Return the image in the spec, or else the official image."""
    return hub.image or f"{DISTRIBUTIONS[hub.distribution].repository}:{version}"


def prepare_upgrade(observed: Observation) -> Plan | None:
    """Take the step that the upgrade is waiting for."""
    release = target_release(observed)
    if release.prerequisite is None or release.blocker is None:
        return None
    plan = step(release.prerequisite, why=release.blocker.message, requeue_after=UPGRADE_POLL_SECONDS)
    if not isinstance(release.prerequisite, Apply):
        return plan
    admitted = base_gate(observed).admits(_PRE_UPGRADE_SNAPSHOT)
    return with_admission(observed, plan, _PRE_UPGRADE_SNAPSHOT) if admitted else None


def _upgrade_started(observed: Observation, desired: Version) -> bool:
    """Whether a template already has the version, so that the checks are not repeated before every restart."""
    return any(w.version == desired for w in observed.workloads if w.kind == "StatefulSet")


def _blocked_release(observed: Observation, version: Version, why: Reason | None) -> Release:
    """Stay on the newest version that a node has started on."""
    return Release(version=version, image=image_for_version(observed, version), blocker=why)


def _describe_blocker(found: UpgradeBlocker, desired: Version) -> Reason:
    message = f"The upgrade to {desired} is waiting: {found.message}"
    return Reason(found.code, with_hint(message, found.rule) if found.rule else message)


def _downgrade_message(observed: Observation, newest: Version) -> str:
    ahead = [n.name for n in observed.cluster.nodes if n.version == str(newest)] if observed.cluster else []
    who = f"{ahead[0]} has" if len(ahead) == 1 else "nodes have"
    return (
        f"spec.version: {who} started on {newest}, whose data older versions cannot read. No more nodes are "
        f"upgraded. Set the version to {newest} to continue, or restore an earlier snapshot into a new "
        f"{observed.version} cluster."
    )
