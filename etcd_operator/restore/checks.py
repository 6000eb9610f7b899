"""What a requested restore needs apart from its turn. While it lacks any of it, other operations go on."""

from __future__ import annotations

from common.sdk import Destination
from common.sdk.backups import default_destination, volume_problem
from common.sdk.control import join_names
from etcd_operator.backup.attempts import current_attempt
from etcd_operator.backup.observation import ObservedSnapshotJob
from etcd_operator.cluster.observation import Observation
from etcd_operator.membership.evidence import deletion_releases_data
from etcd_operator.restore.observation import RestoreRequest, restore_volume_problem
from etcd_operator.restore.progress import can_restore_without, fits_on_volumes, stuck_pods
from etcd_operator.restore.selection import select

SAFETY_TIMEOUT_SECONDS = 1800.0
SAFETY_MAX_AGE_SECONDS = 300.0
"""A restore that is delayed for longer than this takes a new safety snapshot."""


def unfinished_requests(observed: Observation) -> list[RestoreRequest]:
    """Return the EtcdRestores that the cluster has not carried out, oldest first."""
    return [request for request in observed.restores.requests if not observed.recovery_state.is_finished(request.id)]


def restore_obstacle(observed: Observation, request: RestoreRequest) -> str:
    """Return what keeps a restore from getting closer to its start, as a noun phrase."""
    if request.source is None:
        return "its source"
    if obstacle := stop_obstacle(observed, request) or request.obstacle:
        return obstacle
    source, run, _ = select(request, observed.restores.runs)
    if run is not None and (run.stall_reason or (run.ended and run.outcome.chosen is None)):
        return f"the result of Job {run.name}"
    return "its safety snapshot" if _safety_is_stuck(observed, request, source.destination) else ""


def stop_obstacle(observed: Observation, request: RestoreRequest) -> str:
    """Return why the members must not stop for a restore, as a noun phrase."""
    if not can_restore_without(stuck_pods(observed), observed.record, observed.spec.size):
        return f"{join_names(stuck_pods(observed))} to stop"
    if pinned := [pod.name for pod in observed.pods if deletion_releases_data(observed, pod.name)]:
        return f"the PVC of {join_names(pinned)}, which is being deleted"
    if request.source is None:
        return ""
    source, run, _ = select(request, observed.restores.runs)
    if run is not None and run.outcome.chosen is not None and not fits_on_volumes(observed, run.outcome.chosen):
        return "larger volumes"
    if restore_volume_problem(observed.snapshots.volumes, source, observed.spec.size):
        return "a backup volume that all members can mount"
    return ""


def safety_attempt(observed: Observation, request: RestoreRequest) -> tuple[str, ObservedSnapshotJob | None]:
    """Return the name of the Job that takes the safety snapshot, and that Job if it exists."""
    return current_attempt(observed, lambda attempt: f"safety-{attempt}-{request.id}", SAFETY_MAX_AGE_SECONDS)


def safety_destination(observed: Observation, restored_from: Destination) -> Destination:
    """Return where the safety snapshot is stored."""
    return default_destination(observed.spec.snapshots) or restored_from


def safety_blocker(observed: Observation, destination: Destination) -> str:
    """Return why no Job can take the safety snapshot now."""
    # A Job may reach ready members that the operator cannot.
    if not observed.has_quorum and not any(pod.ready for pod in observed.pods):
        return f"the members have no quorum{observed.pod_problems}"
    if secret := observed.snapshots.missing_secret(destination):
        return f"Secret {secret} does not exist; create it"
    unusable = volume_problem(observed.snapshots.volumes, destination)
    return unusable.message if unusable else ""


def _safety_is_stuck(observed: Observation, request: RestoreRequest, restored_from: Destination) -> bool:
    _, run = safety_attempt(observed, request)
    if request.skip_safety_snapshot or (run is not None and run.succeeded):
        return False
    if run is not None and (run.complaint or run.ended or observed.now - run.started >= SAFETY_TIMEOUT_SECONDS):
        return True
    return bool(safety_blocker(observed, safety_destination(observed, restored_from)))
