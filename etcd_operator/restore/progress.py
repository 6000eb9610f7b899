"""Tracks a restore or rebuild: replicas, completed steps, stopped members and required space.

A pod that is stuck on a dead node is never force-deleted, because its member may still run. It counts as stopped if it
cannot acknowledge writes.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence

from msgspec.structs import replace

from common.sdk import Delete, JsonMapping, Step
from common.sdk.recovery import Action
from common.sdk.workload import as_mapping, find_container
from etcd_operator.api.versions import Version
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import ClusterRecord
from etcd_operator.membership.evidence import deletion_releases_data
from etcd_operator.restore.first_data import awaits_restore, volumes_are_empty
from etcd_operator.restore.history import DataHistory
from etcd_operator.restore.recovery import ActiveRestore, RecoveryState, Staging
from etcd_operator.restore.result import SelectedSnapshot
from etcd_operator.workload.names import CONTAINER

WAL_RESERVE_BYTES = 192 << 20
"""etcd preallocates a 64 MB WAL file for the restored data, and the old data has up to two more."""
STOP_SECONDS = 1
"""With 0, the pod would be gone before its member has stopped."""


def quorum_is_back(observed: Observation) -> bool:
    """Whether the quorum returned while the members were stopping for a rebuild, before any data was changed."""
    active = observed.recovery_state.rebuild
    return active is not None and active.stage == "Stopping" and observed.has_quorum


def stop_releases_data(observed: Observation) -> bool:
    """Whether a PVC was deleted between the start of a restore or rebuild and the scale-down that would release it."""
    active = observed.recovery_state.restoring or observed.recovery_state.rebuild
    if active is None or active.stage != "Stopping" or not observed.replicas:
        return False
    return any(deletion_releases_data(observed, pod.name) for pod in observed.pods)


def rebuild_is_running(observed: Observation) -> bool:
    """Whether the rebuild Job uses the survivor's volume or is about to. A failed Job does not count."""
    active = observed.recovery_state.rebuild
    if active is None or active.stage != "Forcing" or observed.volume_uid(active.survivor) != active.volume:
        return False
    run = observed.restores.run(active.id, "rebuild")
    return run is None or not run.ended or run.succeeded


def recovery_replicas(observed: Observation) -> int | None:
    """Return the replica count that a restore or rebuild requires, or None if none is in progress."""
    state = observed.recovery_state
    if observed.is_standby:
        return observed.spec.size
    if stop_releases_data(observed):
        return None
    if state.restoring is not None:
        return 0 if state.restoring.stage == "Stopping" else len(state.restoring.members)
    if state.rebuild is not None:
        if quorum_is_back(observed):
            return None
        if state.rebuild.stage != "Starting":
            return 0
        return max([int(state.rebuild.survivor.rpartition("-")[2]), *(m.ordinal for m in observed.members)]) + 1
    return 0 if awaits_restore(observed) else None


def prompt_stop_steps(observed: Observation) -> list[Step]:
    """Delete the pods with a short grace period, which the scale-down that follows cannot set.

    A leader would wait 7 s for a successor that has stopped too, and any member as long for its clients' open watches.
    An emptyDir must last until that scale-down is accepted, and only the user knows how long a sidecar needs.
    """
    active = observed.recovery_state.restoring
    if active is None or recovery_replicas(observed) != 0 or observed.ephemeral:
        return []
    if _configures_termination(observed.spec.pod_template):
        return []
    pods = (pod for pod in observed.pods if not (pod.terminating or pod.has_sidecars))
    deletions = (
        Delete("v1", "Pod", observed.key.namespace, pod.name, pod.uid, grace_seconds=STOP_SECONDS) for pod in pods
    )
    return [Step(delete, "Stopping all members", quiet=True) for delete in deletions]


def _configures_termination(template: JsonMapping) -> bool:
    """Whether the user has set a grace period, or a hook that needs one."""
    grace_seconds = as_mapping(template.get("spec")).get("terminationGracePeriodSeconds")
    hooks = as_mapping(find_container(template, CONTAINER).get("lifecycle"))
    return grace_seconds is not None or hooks.get("preStop") is not None


def next_recovery_state(observed: Observation, *, quorum_lost: bool) -> RecoveryState:
    """Return the recovery state updated from this observation. Only rules start or finish a restore or rebuild."""
    state = observed.recovery_state
    if observed.is_standby:
        return standby_state(observed)
    if observed.is_new:
        return RecoveryState(awaits=awaits_restore(observed), history=_with_empty_start(observed, DataHistory()))
    outgrown = state.lasting is not None and observed.spec.size > len(state.lasting.members)
    notified = any(run.part == "notify" and run.succeeded for run in observed.restores.runs)
    history = observed.history
    if notified and history.notice is not None:
        history = replace(history, serial=history.serial + 1, notice=None)
    return replace(
        state,
        history=_with_empty_start(observed, history) if state.awaits else history,
        awaits=awaits_restore(observed),
        restoring=_without_unusable_staging(observed, _with_restored_members(observed, state.restoring)),
        staging=_without_cleaned_volumes(observed, state.staging),
        lasting=None if outgrown else state.lasting,
        doubted_since=state.doubted_since if quorum_lost and not observed.has_quorum else 0.0,
        unnotified="" if notified else state.unnotified,
        leftovers=tuple(pod for pod in state.leftovers if not _is_cleaned_up(observed, state, pod)),
    )


def _with_empty_start(observed: Observation, history: DataHistory) -> DataHistory:
    """Record a requested empty start together with the record that lets the members start."""
    ancestry = observed.backup_search.empty_start
    if ancestry is None or not volumes_are_empty(observed):
        return history
    return DataHistory(serial=history.serial + 1, ancestry=ancestry)


def standby_state(observed: Observation) -> RecoveryState:
    """Return the state of a cluster that follows its primary."""
    state = observed.recovery_state
    decision = observed.backup_search.decision
    found = decision.ancestry if decision.action is Action.FOLLOW else None
    return RecoveryState(
        standby=True, primary_ancestry=state.primary_ancestry or found, empty_volumes=state.empty_volumes
    )


def without_retained_restore(observed: Observation, state: RecoveryState, version: Version) -> RecoveryState:
    """Drop a finished restore from the pod template when a version change restarts all members anyway."""
    stateful_set = observed.stateful_set
    changes = stateful_set is not None and stateful_set.version != version
    return replace(state, lasting=None) if changes else state


def _with_restored_members(observed: Observation, active: ActiveRestore | None) -> ActiveRestore | None:
    if active is None or active.stage != "Restoring" or not observed.has_quorum:
        return active
    unresponsive = {m.pod for m in observed.members if not m.alive}
    pending = tuple(p for p in active.pending if p in unresponsive)
    return replace(active, pending=pending, served_since=active.served_since or observed.now)


def _without_unusable_staging(observed: Observation, active: ActiveRestore | None) -> ActiveRestore | None:
    """A pod that fails may lack its staged data. With the next template, it restores the snapshot itself."""
    if active is None or not active.staged:
        return active
    has_failed = any(pod.failure_reason for pod in observed.pods if pod.name in active.pending and not pod.terminating)
    return replace(active, staged=False) if has_failed else active


def _without_cleaned_volumes(observed: Observation, staging: Staging | None) -> Staging | None:
    if staging is None:
        return None
    volumes = tuple(pod for pod in staging.volumes if not _is_unstaged(observed, staging, pod))
    return replace(staging, volumes=volumes) if volumes else None


def _is_unstaged(observed: Observation, staging: Staging, pod: str) -> bool:
    """Whether the pod's staged data was deleted, or its volume is no longer that of a member."""
    run = observed.restores.run(staging.id, "unstage", pod)
    was_removed = observed.has_quorum and observed.member_of(pod) is None
    return (run is not None and run.succeeded) or was_removed or observed.pvc_of(pod) is None


def _is_cleaned_up(observed: Observation, state: RecoveryState, pod: str) -> bool:
    """Whether the pod's old data was deleted or its PVC no longer exists."""
    run = observed.restores.run(state.last_id, "tidy", pod)
    running = observed.pod(pod)
    return (
        (run is not None and run.succeeded)
        or (running is not None and running.cleanup_succeeded and running.ready)
        or observed.pvc_of(pod) is None
    )


def can_restore_without(stuck: Collection[str], record: ClusterRecord | None, size: int) -> bool:
    """Whether the stuck pods are not a quorum of the old cluster, and the others are a quorum of the restored one."""
    if not stuck:
        return True
    volumes = record.volumes.values() if record is not None else ()
    voters = sum(recorded.voter and not recorded.vote_uncertain for recorded in volumes)
    return len(stuck) <= voters // 2 and size - len(stuck) > size // 2


def stuck_pods(observed: Observation) -> list[str]:
    """Return the pods that are stuck in Terminating on unresponsive nodes."""
    return [pod.name for pod in observed.pods if pod.overdue]


def members_stopped(observed: Observation) -> bool:
    """Whether the only pods left are stuck ones that the current restore or rebuild can do without."""
    stuck = stuck_pods(observed)
    progress = observed.recovery_state
    if len(stuck) < len(observed.pods):
        return False
    if progress.restoring is not None:
        return can_restore_without(stuck, observed.record, len(progress.restoring.members))
    return not stuck or (progress.rebuild is not None and progress.rebuild.survivor not in stuck)


def fits_on_volumes(observed: Observation, selected: SelectedSnapshot) -> bool:
    """Whether every member has the space to restore this data."""
    return observed.ephemeral or not insufficient_space(selected.restored_bytes, [c.requested for c in observed.claims])


def insufficient_space(snapshot_bytes: int, volumes: Sequence[int]) -> str:
    """Return a message if a volume cannot hold the snapshot, the restored data and the old data, or an empty string.

    The size of the old data is unknown here, so it is assumed to equal the snapshot's.
    """
    needed = 3 * snapshot_bytes + WAL_RESERVE_BYTES
    smallest = min(volumes, default=needed)
    if smallest >= needed:
        return ""
    cause = "because the old data is kept until the restored cluster is healthy"
    return f"The volumes have {smallest} bytes, but the restore needs {needed} {cause}; increase spec.storage.size"
