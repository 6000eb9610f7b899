"""Which version the members' pods are made with, and what has to come before another one."""

from __future__ import annotations

from msgspec import Struct

from common.control.outcome import REQUEUE_SOON_SECONDS, REQUEUE_WAIT_SECONDS, proceed, wait
from common.control.plan import Apply, Plan, Reason
from etcd_operator.api.versions import MinorVersion, Version, known_release, parse_version, version_change_blocker
from etcd_operator.objects.names import image_for_version
from etcd_operator.observation.calls import CancelDowngrade, EnableDowngrade, TurnLog
from etcd_operator.observation.cluster import Observation
from etcd_operator.rules import upgrade_checks

DOWNGRADE_CLOSE_TIMEOUT_SECONDS = 60.0
"""Age in seconds of the youngest pod at which a downgrade that all members have behind them should be closed. The
leader looks every five (--experimental-downgrade-check-time)."""
UPGRADE_REFUSED = "UpgradeRefused"


Prerequisite = EnableDowngrade | CancelDowngrade | TurnLog | Apply


class TargetRelease(Struct, frozen=True, kw_only=True):
    """What the template of the members' pods is to say now."""

    version: Version
    image: str
    why: str = ""
    """Why it changes, where it does."""
    blocked_by: Reason | None = None
    """Why it is not what is asked for, or not yet."""
    prerequisite: Prerequisite | None = None
    """What comes before, when nothing else is to be done."""


def target_release(observed: Observation) -> TargetRelease:
    """The version that is asked for, or the present one while that may not be had (yet).

    Another patch release at once: it may be what heals the cluster. Another minor only from a cluster that is well, by
    the way that etcd knows for it. Whatever is held back here, healing and resizing go on.
    """
    desired = parse_version(observed.spec.version)
    assert desired is not None  # noqa: S101 - refuse_version came first
    target = TargetRelease(version=desired, image=image_for_version(observed.spec, desired))
    current = _current_release(observed, target)
    if current is None or not (observed.bootstrapped or _is_below_cluster_version(observed, desired)):
        return target
    running = (current.version, *observed.versions())
    if (job := _downgrade_to_cancel(observed, current.version.line, desired.line)) is not None:
        return _blocked(current, "Upgrading", "the downgrade is cancelled", CancelDowngrade(*job))
    if newer := _newer_running_version(observed, desired):
        message = f"spec.version: the image {target.image} is not {desired}, but runs {newer}; let spec.version say so"
        return _blocked(target, UPGRADE_REFUSED, message)
    if desired.line < max(v.line for v in running):
        return _plan_downgrade(observed, current, target, max(running))
    if desired.line == current.version.line or desired.line in {v.line for v in observed.versions()}:
        return _with_change_message(target, current)
    return _plan_upgrade(observed, current, target, min(running), max(running))


def _current_release(observed: Observation, target: TargetRelease) -> TargetRelease | None:
    """What the template says; where that was taken away, what was written down, or what the members run.

    A template that was turned back while no quorum told that the members had agreed on the newer minor already makes
    pods that cannot join: it says again what runs. Where nothing runs, since all members ended for it, it says what
    their data asks for.
    """
    runs = observed.versions()
    if observed.template_too_old and observed.cluster_minor is not None:
        newest = max(
            runs,
            default=target.version
            if target.version.line == observed.cluster_minor
            else known_release(observed.cluster_minor),
        )
        message = "" if runs else f"the members' data asks for {newest.major}.{newest.minor} or later"
        return TargetRelease(version=newest, image=image_for_version(observed.spec, newest), why=message)
    if observed.template_release is not None:
        return TargetRelease(version=observed.template_release[0], image=observed.template_release[1])
    if observed.stateful_set is not None or not runs:
        return None
    return TargetRelease(version=min(runs), image=image_for_version(observed.spec, min(runs)))


def _newer_running_version(observed: Observation, desired: Version) -> Version | None:
    """What pods of the present template run, where that says an older minor: no restart would take them there."""
    stateful_set = observed.stateful_set
    if (
        stateful_set is None
        or not stateful_set.settled
        or stateful_set.version is None
        or stateful_set.version.line != desired.line
    ):
        return None
    current = {p.name for p in observed.pods if not p.outdated}
    newer = (m.version for m in observed.members if m.pod in current and m.version and m.version.line > desired.line)
    return max(newer, default=None)


def _is_below_cluster_version(observed: Observation, desired: Version) -> bool:
    """Members that have yet to be seen have agreed on more: in a first start that was given a lower minor meanwhile."""
    return observed.cluster_minor is not None and desired.line < observed.cluster_minor


def _plan_upgrade(
    observed: Observation, current: TargetRelease, target: TargetRelease, oldest: Version, newest: Version
) -> TargetRelease:
    desired = target.version
    blocker = (
        version_change_blocker(oldest, newest, desired)
        or upgrade_checks.auth_upgrade_blocker(observed, oldest, desired)
        or upgrade_checks.v2_api_blocker(observed, oldest, desired)
    )
    if blocker:
        return _blocked(current, UPGRADE_REFUSED, f"spec.version: {blocker}")
    return _await_readiness(observed, current, target) or _with_change_message(
        target, current, upgrade_checks.no_snapshot_warning(observed)
    )


def _plan_downgrade(
    observed: Observation, current: TargetRelease, target: TargetRelease, newest: Version
) -> TargetRelease:
    """As long as the members have not agreed on the newer minor, each may simply go back. Then only by a downgrade."""
    desired, cluster_minor = target.version, observed.cluster_minor
    if cluster_minor is not None and cluster_minor <= desired.line:
        newer = sorted(m.pod for m in observed.members if m.storage is not None and m.storage.line > desired.line)
        if newer:
            return _blocked(current, "Downgrading", f"{', '.join(newer)} brings its data into the form of {desired}")
        return _with_change_message(target, current)
    blocker = version_change_blocker(newest, newest, desired)
    if not blocker and observed.ephemeral:
        blocker = "members in emptyDirs come back as new ones, and none can join while a downgrade is under way"
    if blocker:
        return _blocked(current, UPGRADE_REFUSED, f"spec.version: {blocker}")
    if observed.protocol.downgrade_to is not None:
        return _blocked(current, "Downgrading", f"the members agree on {desired.major}.{desired.minor}")
    ready = _await_readiness(observed, current, target)
    if ready is not None:
        return ready
    begins = f"the downgrade from {current.version} to {desired} begins{upgrade_checks.no_snapshot_warning(observed)}"
    return _blocked(current, "Downgrading", begins, EnableDowngrade(*desired.line))


def _await_readiness(observed: Observation, current: TargetRelease, target: TargetRelease) -> TargetRelease | None:
    oldest = min(observed.versions(), default=current.version)
    if blocker := upgrade_checks.health_blocker(observed) or upgrade_checks.empty_keyspace_blocker(
        observed, oldest, target.version
    ):
        return _blocked(current, "UpgradeWaits", f"before {target.version} comes, {blocker}")
    if until := upgrade_checks.required_raft_index(observed, oldest, target.version):
        message = f"before {target.version} comes, the log with requests of the v2 API is left behind"
        return _blocked(current, "UpgradeWaits", message, TurnLog(until))
    missing = upgrade_checks.await_pre_upgrade_snapshot(observed, target.version)
    if missing is None:
        return None
    job = None if missing.job is None else Apply(missing.job)
    return _blocked(current, "UpgradeWaits", f"before {target.version} comes, {missing.why}", job)


def _downgrade_to_cancel(observed: Observation, current: MinorVersion, desired: MinorVersion) -> MinorVersion | None:
    """The downgrade that nobody asks for (any more), or that etcd should have closed by itself.

    One that leads to less than what is asked for; or to more, when what is asked for is out of its reach and no member
    was to go yet: it would stay open for ever, and no member could join.
    """
    job = observed.protocol.downgrade_to
    if job is None or observed.leader is None:
        return None
    finished = all(m.alive and m.version is not None and m.version.line == job for m in observed.members)
    youngest = min((m.pod_seconds for m in observed.members), default=0.0)
    unwanted = job < desired or desired < job < current
    return job if unwanted or (finished and youngest >= DOWNGRADE_CLOSE_TIMEOUT_SECONDS) else None


def _blocked(current: TargetRelease, code: str, message: str, first: Prerequisite | None = None) -> TargetRelease:
    return TargetRelease(
        version=current.version,
        image=current.image,
        why=current.why,
        blocked_by=Reason(code, message),
        prerequisite=first,
    )


def _with_change_message(target: TargetRelease, current: TargetRelease, note: str = "") -> TargetRelease:
    if target.version == current.version:
        return target
    return TargetRelease(
        version=target.version,
        image=target.image,
        why=f"the members go from {current.version} to {target.version}{note}",
    )


def cancel_downgrade(observed: Observation) -> Plan | None:
    """A downgrade that is no longer wanted is cancelled before any further member goes.

    Source: etcd, "Downgrade etcd from v3.6 to v3.5": while one member still has the newer minor.
    """
    release = target_release(observed)
    if not isinstance(release.prerequisite, CancelDowngrade) or release.blocked_by is None:
        return None
    return proceed(release.blocked_by.code, release.blocked_by.message, release.prerequisite)


def change_minor_version(observed: Observation) -> Plan | None:
    """Take the snapshot, open the downgrade, look again at what else is waited for, and see it through to the end."""
    release = target_release(observed)
    if release.blocked_by is None:
        return _await_cluster_version(observed, release.version)
    if release.blocked_by.code == UPGRADE_REFUSED:
        return None
    if release.prerequisite is not None:
        return proceed(release.blocked_by.code, release.blocked_by.message, release.prerequisite)
    return Plan(
        reasons=(release.blocked_by,),
        requeue_after=REQUEUE_WAIT_SECONDS if release.blocked_by.code == "UpgradeWaits" else REQUEUE_SOON_SECONDS,
    )


def _await_cluster_version(observed: Observation, version: Version) -> Plan | None:
    """All members run it; within seconds they speak its minor, and no downgrade is under way any more."""
    if any(v.line != version.line for v in observed.versions()) or observed.leader is None:
        return None
    if observed.protocol.downgrade_to is not None:
        return wait("Downgrading", "etcd closes the downgrade", REQUEUE_SOON_SECONDS)
    if observed.protocol.line is not None and observed.protocol.line < version.line:
        return wait("Upgrading", f"the members agree on {version.major}.{version.minor}", REQUEUE_SOON_SECONDS)
    return None
