"""The rules that create, scale and restart the members of a replicated cluster. Pure."""

from __future__ import annotations

from msgspec.structs import replace

from common.control.condition import epoch
from common.control.outcome import proceed, wait
from common.control.plan import Apply, Plan, Reason
from common.operations.window import defer
from common.replicated import objects
from common.replicated.application import ReplicatedApplication
from common.replicated.observation import (
    BOOTSTRAP,
    REMOVED_PVC,
    RESTORED,
    ClusterObservation,
    Member,
    delete_pod,
    record,
    restart,
)
from common.snapshot.jobs import build_job, job_name

MISSING_PVC_SECONDS = 10.0  # a pod can reach the cache before its PVC


def prepare(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Decide once where the data comes from. The StatefulSet is not created before this returns None."""
    if not observed.state_version or "member" not in observed.certificates.leaves:
        return wait("Creating", "Creating the certificates and the state")
    if BOOTSTRAP not in observed.state:
        if observed.workload is not None or any(member.pvc or member.pod for member in observed.members):
            return record(observed, "Creating", "Starting from the existing volumes", BOOTSTRAP="")
        return record(observed, "Creating", "Creating a new cluster", BOOTSTRAP=observed.members[0].name)
    return _restore(app, observed) if observed.state[BOOTSTRAP] and observed.workload is None else None


def _restore(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    source, job = observed.spec.restore_from, observed.restore
    if job is None and source is not None:
        template = objects.job_template(app, observed, "restore", source.destination, {"key": source.key or None}, {})
        new = () if observed.members[0].pvc else (Apply(objects.first_claim(app, observed)),)
        created = Apply(build_job(job_name(observed.key.name, "restore"), template))
        return proceed("Restoring", "Restoring the snapshot to the first volume", *new, created)
    if job is None:
        return None
    if not job.ended:
        return wait("Restoring", f"Job {job.name} is restoring the snapshot. {job.start_error}".strip())
    if not job.succeeded:
        failure = f"{job.result.reason}: {job.result.message}"
        return wait("RestoreFailed", f"{failure}. To retry, correct the cause and delete Job {job.name}", None)
    key = job.result.taken.key if job.result.taken else "a snapshot"
    return record(observed, "Restoring", f"Restored {key}", **{BOOTSTRAP: "", RESTORED: key})


def finish_bootstrap(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Once there is data, a member with an empty volume must copy it, and never start a new history."""
    first = observed.state[BOOTSTRAP]
    if first and observed.member(first).facts is not None:
        return record(observed, "Creating", f"{first} is initialized", BOOTSTRAP="")
    return None


def scale_up(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Add all new members at once."""
    current, desired = len(observed.members), observed.spec.size
    if current >= desired:
        return None
    scaled = Apply(objects.stateful_set(app, observed, desired), replicas_seen=current)
    return proceed("ScalingUp", f"Scaling from {current} to {desired} members", scaled)


def leader_must_change(name: str) -> Reason:
    """Return why a member keeps its volume."""
    message = (
        f"{name} is the leader or the only member, so its volume cannot be deleted. Make another member the leader"
    )
    return Reason("LeaderMustChange", message)


def scale_down(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Remove the last member while the others are healthy."""
    *kept, last = observed.members
    if len(kept) < observed.spec.size:
        return None
    if app.is_leader(observed, last):
        return Plan(reasons=(leader_must_change(last.name),))
    if blocker := replace(observed, members=tuple(kept)).blocker:
        return wait("ScalingDown", f"Waiting to remove {last.name}: {blocker}")
    if last.pvc is not None and observed.state.get(REMOVED_PVC) != last.pvc.uid:
        return record(observed, "ScalingDown", f"Removing {last.name}", REMOVED_PVC=last.pvc.uid)
    scaled = Apply(objects.stateful_set(app, observed, len(kept)), replicas_seen=len(kept) + 1)
    return proceed("ScalingDown", f"Removing {last.name}", scaled)


def outdated_members(app: ReplicatedApplication, observed: ClusterObservation) -> list[Member]:
    """Return the members that need a restart, in its order: the highest ordinal first, and the leader last."""
    digest = objects.pod_annotations(app, observed)[objects.DIGEST]
    outdated = [m for m in reversed(observed.members) if m.pod and m.pod.annotations.get(objects.DIGEST) != digest]
    return sorted(outdated, key=lambda member: app.is_leader(observed, member))


def _is_deployed(app: ReplicatedApplication, observed: ClusterObservation) -> bool:
    """Whether a pod that is deleted now comes back with the desired template."""
    workload, digest = observed.workload, objects.pod_annotations(app, observed)[objects.DIGEST]
    return workload is not None and workload.is_observed and workload.metadata.annotations.get(objects.DIGEST) == digest


def replace_stuck_pod(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Replace a pod that cannot start, so that correcting a bad edit ends its rollout."""
    pods = [(member, member.pod) for member in observed.members if member.pod is not None]
    if not _is_deployed(app, observed) or any(pod.deletion_timestamp for _, pod in pods):
        return None
    outdated = outdated_members(app, observed)
    for member, pod in pods:
        if member.pvc is None and observed.now > epoch(pod.creation_timestamp) + MISSING_PVC_SECONDS:
            return proceed("ReplacingPod", f"Recreating {member.name}, whose PVC is gone", delete_pod(pod))
        if member in outdated and member.facts is None and not member.ready:
            return restart(member, "Restarting", f"Restarting {member.name}, which is outdated and not ready")
    return None


def roll_out(app: ReplicatedApplication, observed: ClusterObservation) -> Plan | None:
    """Restart one outdated member while all are healthy."""
    member = next(iter(outdated_members(app, observed)), None)
    if member is None or member.pod is None:
        return None
    if observed.operations.window.defers(float(member.pod.annotations.get(objects.EXPIRES, "inf"))):
        return defer(f"a restart of {member.name}")
    if blocker := observed.blocker or "the StatefulSet is being updated" * (not _is_deployed(app, observed)):
        return wait("Restarting", f"Waiting to restart {member.name}: {blocker}")
    return restart(member, "Restarting", f"Restarting {member.name} with the current pod template")


def await_members(app: ReplicatedApplication, observed: ClusterObservation) -> Plan:
    """The last rule."""
    member = next((member for member in observed.members if member.problem), None)
    return Plan() if member is None else wait("WaitingForMembers", f"{member.name} {member.problem}")
