"""Selects the version for the pod template, and carries out upgrades and downgrades."""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import replace

from common.sdk import Apply, Exemption, Operation, OperationType, Plan, Reason, proceed, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, REQUEUE_WAIT_SECONDS
from etcd_operator.api.versions import MinorVersion, Version, known_release, parse_version, version_change_blocker
from etcd_operator.cluster.calls import AdvanceRaftLog, CancelDowngrade, EnableDowngrade
from etcd_operator.cluster.observation import Observation
from etcd_operator.operations.gate import base_gate
from etcd_operator.upgrade import checks
from etcd_operator.workload.names import RELEASE_ANNOTATION, image_for_version

DOWNGRADE_CLOSE_TIMEOUT_SECONDS = 60.0
"""The age of the youngest pod by which etcd should have closed a finished downgrade. The leader checks every 5s."""
UPGRADE_REFUSED = "UpgradeRefused"


Prerequisite = EnableDowngrade | CancelDowngrade | AdvanceRaftLog | Apply


class TargetRelease(Struct, frozen=True, kw_only=True):
    """The version and image that the pod template must have now."""

    version: Version
    image: str
    why: str = ""
    """The message for a version change, if there is one."""
    blocked_by: Reason | None = None
    """Why this is not the desired version."""
    prerequisite: Prerequisite | None = None
    """The action that must come first, once nothing more urgent is left."""
    awaits_snapshot: bool = False
    """Whether only the snapshot before the upgrade is missing."""
    imminent: bool = False
    """True if only a short step precedes the version change, whose rollout then also applies any other edit."""
    deferred: bool = False
    """True if the change to the desired version waits for its turn."""


def target_release(observed: Observation) -> TargetRelease:
    """Return the desired version, or the current one while the change is blocked.

    A patch release needs no healthy cluster, because it may be the fix. A new minor version requires one, and a
    supported path. Remediation and scaling continue while it is blocked.
    """
    release = _release_at_any_time(observed)
    if release.blocked_by is not None and release.blocked_by.code == UPGRADE_REFUSED:
        return release
    deployed = observed.template_release
    if deployed is None or (operation := _version_change(observed)) is None or _needs_no_turn(observed, deployed[0]):
        return release
    blocker = base_gate(observed).blocker(operation)
    if blocker is None or (blocker.type is OperationType.SNAPSHOT and release.awaits_snapshot):
        return release
    return TargetRelease(version=deployed[0], image=deployed[1], deferred=True)


def pending_upgrade(observed: Observation) -> Operation | None:
    """Return the version change that has not reached the pod template, or that does so in this reconcile."""
    operation = _version_change(observed)
    if operation is None or observed.importing or observed.recovery_state.phase:
        return operation
    release = target_release(observed)
    if release.blocked_by is None:
        return replace(operation, started=not (release.deferred or observed.spec.paused))
    if release.blocked_by.code == UPGRADE_REFUSED:
        return replace(operation, obstacle="a spec.version that the cluster can change to")
    if release.prerequisite is not None or release.imminent:
        return operation
    return replace(operation, obstacle="a new snapshot" if release.awaits_snapshot else "healthy members")


def _version_change(observed: Observation) -> Operation | None:
    """Once a version is in the template, any new pod runs it. So it is the template that waits."""
    deployed = observed.template_release
    if deployed is None or parse_version(observed.spec.version) == deployed[0]:
        return None
    cannot_start = not observed.has_quorum and any(pod.failure_reason for pod in observed.pods)
    exemptions = (Exemption.ROLLBACK,) if cannot_start or _corrects_upgrade(observed, deployed[0]) else ()
    description = f"the change from etcd {deployed[0]} to {observed.spec.version}"
    return Operation(OperationType.UPGRADE, description, exemptions=exemptions)


def _corrects_upgrade(observed: Observation, deployed: Version) -> bool:
    """Whether the template has a version that some members do not run, and that is no longer desired."""
    mixed = any(version != deployed for version in observed.versions())
    return mixed or observed.template_too_old or observed.protocol.downgrade_to is not None


def _needs_no_turn(observed: Observation, deployed: Version) -> bool:
    """Whether the template is only corrected, or all pods are about to start from it anyway."""
    starting = not observed.bootstrapped or observed.recovery_state.in_progress or observed.is_standby
    return starting or _corrects_upgrade(observed, deployed)


def _release_at_any_time(observed: Observation) -> TargetRelease:
    desired = parse_version(observed.spec.version)
    assert desired is not None  # noqa: S101 - checked by validate_version
    target = TargetRelease(version=desired, image=image_for_version(observed.spec, desired))
    current = _current_release(observed, target)
    if observed.is_standby:
        return target  # its followers check the version against the backup
    if current is None or not (observed.bootstrapped or _is_below_cluster_version(observed, desired)):
        return target
    running = (current.version, *observed.versions())
    if (job := _downgrade_to_cancel(observed, current.version.line, desired.line)) is not None:
        return _blocked(current, "Upgrading", "Cancelling the downgrade", CancelDowngrade(*job))
    if newer := _newer_running_version(observed, desired):
        message = f"spec.version: image {target.image} runs {newer}, not {desired}; set spec.version to match"
        return _blocked(target, UPGRADE_REFUSED, message)
    if desired.line < max(v.line for v in running):
        return _plan_downgrade(observed, current, target, max(running))
    if desired.line == current.version.line or desired.line in {v.line for v in observed.versions()}:
        return _with_change_message(target, current)
    return _plan_upgrade(observed, current, target, min(running), max(running))


def _current_release(observed: Observation, target: TargetRelease) -> TargetRelease | None:
    """Return the release in the template or, without one, the recorded or running release.

    A template that was reverted below the cluster version creates pods that cannot join. It returns to the running
    version or, if all members have exited, to the version that their data requires.
    """
    runs = observed.versions()
    minor = observed.cluster_minor
    if observed.template_too_old and minor is not None:
        newest = max(runs, default=target.version if target.version.line == minor else known_release(minor))
        message = "" if runs else f"The members' data requires etcd {newest.major}.{newest.minor} or later"
        return TargetRelease(version=newest, image=image_for_version(observed.spec, newest), why=message)
    if observed.template_release is not None:
        return TargetRelease(version=observed.template_release[0], image=observed.template_release[1])
    if observed.stateful_set is not None:
        return None
    if runs:
        return TargetRelease(version=min(runs), image=image_for_version(observed.spec, min(runs)))
    text, _, image = observed.meta.annotations.get(RELEASE_ANNOTATION, "").partition(" ")
    last = parse_version(text)
    return None if last is None or not image or observed.is_new else TargetRelease(version=last, image=image)


def release_annotation(observed: Observation) -> dict[str, str]:
    """Return the copy of the deployed release that the resource carries once the cluster has formed."""
    release = observed.template_release
    return {RELEASE_ANNOTATION: f"{release[0]} {release[1]}"} if release is not None and observed.bootstrapped else {}


def _newer_running_version(observed: Observation, desired: Version) -> Version | None:
    """Return the version that up-to-date pods run if its minor is newer than desired: no restart would change it."""
    live = observed.stateful_set
    if live is None or not live.settled or live.version is None or live.version.line != desired.line:
        return None
    current = {p.name for p in observed.pods if not p.outdated}
    newer = (m.version for m in observed.members if m.pod in current and m.version and m.version.line > desired.line)
    return max(newer, default=None)


def _is_below_cluster_version(observed: Observation, desired: Version) -> bool:
    """Whether the cluster version is already newer, as when spec.version is lowered during bootstrap."""
    return observed.cluster_minor is not None and desired.line < observed.cluster_minor


def _plan_upgrade(
    observed: Observation, current: TargetRelease, target: TargetRelease, oldest: Version, newest: Version
) -> TargetRelease:
    desired = target.version
    blocker = (
        version_change_blocker(oldest, newest, desired)
        or checks.auth_upgrade_blocker(observed, oldest, desired)
        or checks.v2_api_blocker(observed, oldest, desired)
    )
    if blocker:
        return _blocked(current, UPGRADE_REFUSED, f"spec.version: {blocker}")
    return _await_readiness(observed, current, target) or _with_change_message(
        target, current, checks.no_snapshot_warning(observed)
    )


def _plan_downgrade(
    observed: Observation, current: TargetRelease, target: TargetRelease, newest: Version
) -> TargetRelease:
    """Roll back directly while the cluster version is still the older one, and otherwise use the Downgrade API."""
    desired = target.version
    cluster_minor = observed.cluster_minor
    if cluster_minor is not None and cluster_minor <= desired.line:
        newer = sorted(m.pod for m in observed.members if m.storage is not None and m.storage.line > desired.line)
        if newer:
            return _imminent(
                current, "Downgrading", f"Waiting for {', '.join(newer)} to convert its data for {desired}"
            )
        return _with_change_message(target, current)
    blocker = version_change_blocker(newest, newest, desired)
    if not blocker and observed.ephemeral:
        blocker = "cannot downgrade with emptyDir storage: restarted members must rejoin, which a downgrade prevents"
    if blocker:
        return _blocked(current, UPGRADE_REFUSED, f"spec.version: {blocker}")
    if observed.protocol.downgrade_to is not None:
        return _imminent(current, "Downgrading", f"Waiting for cluster version {desired.major}.{desired.minor}")
    ready = _await_readiness(observed, current, target)
    if ready is not None:
        return ready
    begins = f"Starting downgrade from {current.version} to {desired}{checks.no_snapshot_warning(observed)}"
    return _imminent(current, "Downgrading", begins, EnableDowngrade(*desired.line))


def _await_readiness(observed: Observation, current: TargetRelease, target: TargetRelease) -> TargetRelease | None:
    oldest = min(observed.versions(), default=current.version)
    until = checks.required_raft_index(observed, oldest, target.version)
    # The log is advanced by the snapshot count in the spec, which outdated pods may not have.
    blocker = checks.health_blocker(observed, allow_outdated=not (until or observed.template_too_old))
    if blocker := blocker or checks.empty_keyspace_blocker(observed, oldest, target.version):
        return _blocked(current, "UpgradeWaits", f"Waiting to move to {target.version}: {blocker}")
    if until:
        message = f"Waiting to move to {target.version}: advancing the raft log past its v2 API requests"
        return _blocked(current, "UpgradeWaits", message, AdvanceRaftLog(until))
    missing = checks.await_pre_upgrade_snapshot(observed, target.version)
    if missing is None:
        return None
    job = None if missing.job is None else Apply(missing.job)
    waiting = _blocked(current, "UpgradeWaits", f"Waiting to move to {target.version}: {missing.why}", job)
    failed = checks.pre_upgrade_snapshot_failed(observed, target.version)
    return replace(waiting, imminent=not failed, awaits_snapshot=True)


def _downgrade_to_cancel(observed: Observation, current: MinorVersion, desired: MinorVersion) -> MinorVersion | None:
    """Return the target of a downgrade that is no longer desired, or that etcd failed to close.

    That includes one that stops short of the desired version before any member has changed: it would stay open forever
    and keep members from joining.
    """
    job = observed.protocol.downgrade_to
    if job is None or observed.leader is None:
        return None
    finished = all(m.alive and m.version is not None and m.version.line == job for m in observed.members)
    youngest = min((m.pod_seconds for m in observed.members), default=0.0)
    obsolete = job < desired or desired < job < current
    return job if obsolete or (finished and youngest >= DOWNGRADE_CLOSE_TIMEOUT_SECONDS) else None


def _blocked(current: TargetRelease, code: str, message: str, first: Prerequisite | None = None) -> TargetRelease:
    return replace(current, blocked_by=Reason(code, message), prerequisite=first)


def _imminent(current: TargetRelease, code: str, message: str, first: Prerequisite | None = None) -> TargetRelease:
    return replace(_blocked(current, code, message, first), imminent=True)


def _with_change_message(target: TargetRelease, current: TargetRelease, detail: str = "") -> TargetRelease:
    if target.version == current.version:
        return target
    return replace(target, why=f"Updating the members from {current.version} to {target.version}{detail}")


def cancel_downgrade(observed: Observation) -> Plan | None:
    """Cancel a downgrade that is no longer desired before another member restarts: etcd needs one
    on the newer minor.
    """
    release = target_release(observed)
    if not isinstance(release.prerequisite, CancelDowngrade) or release.blocked_by is None:
        return None
    return proceed(release.blocked_by.code, release.blocked_by.message, release.prerequisite)


def change_minor_version(observed: Observation) -> Plan | None:
    """Run the prerequisite of a minor version change, or wait until the change can start or has finished."""
    release = target_release(observed)
    if release.deferred:
        return None
    if release.blocked_by is None:
        return _await_cluster_version(observed, release.version)
    if release.blocked_by.code == UPGRADE_REFUSED:
        return None
    if release.prerequisite is not None:
        return proceed(release.blocked_by.code, release.blocked_by.message, release.prerequisite)
    delay = REQUEUE_WAIT_SECONDS if release.blocked_by.code == "UpgradeWaits" else REQUEUE_SOON_SECONDS
    return wait(release.blocked_by.code, release.blocked_by.message, delay)


def _await_cluster_version(observed: Observation, version: Version) -> Plan | None:
    """Once all members run the version, wait for the cluster version to follow and for any downgrade to close."""
    if any(v.line != version.line for v in observed.versions()) or observed.leader is None:
        return None
    if observed.protocol.downgrade_to is not None:
        return wait("Downgrading", "Waiting for etcd to finish the downgrade", REQUEUE_SOON_SECONDS)
    if observed.protocol.line is not None and observed.protocol.line < version.line:
        return wait("Upgrading", f"Waiting for cluster version {version.major}.{version.minor}", REQUEUE_SOON_SECONDS)
    return None
