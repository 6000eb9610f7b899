"""Restores a cluster: verifies the snapshot, stops all members, then starts them all from it.

An unreadable snapshot changes nothing. The record stores the progress and the selected object, so every member restores
the same snapshot (etcd, "Disaster recovery") and a restarted operator resumes the restore.
"""

from __future__ import annotations

from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from common.sdk import Action, Apply, Plan, Reason, Step, timestamp, wait
from common.sdk.backups import StoredLocation
from common.sdk.control import REQUEUE_SOON_SECONDS, REQUEUE_WAIT_SECONDS, join_names
from common.sdk.rehearsal import is_rehearsal_copy
from etcd_operator.cluster.calls import ConfirmLoss, ConfirmRestore, ConfirmStopped
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import save_recovery_state
from etcd_operator.cluster.state import ClusterRecord
from etcd_operator.membership.evidence import corrupt_voters, lost_voters
from etcd_operator.operations.gate import admits, restore_operation, with_admission
from etcd_operator.restore.arguments import DEFAULT_REVISION_BUMP
from etcd_operator.restore.auth import auth_reset, invalidate_passwords, is_recreating_users
from etcd_operator.restore.checks import (
    safety_attempt,
    stop_obstacle,
    unfinished_requests,
)
from etcd_operator.restore.cleanup import run_cleanup_jobs
from etcd_operator.restore.containers import cleans_up_at_start
from etcd_operator.restore.first_data import awaits_restore
from etcd_operator.restore.lineage import history_with_restore
from etcd_operator.restore.objects import (
    RESELECTING,
    cleanup_job,
    discard_selection,
    job_context,
    member_version,
    selection_steps,
)
from etcd_operator.restore.observation import (
    REFRESH_FIELD,
    RESTORE_FROM_FIELD,
    RestoreRequest,
    RestoreSource,
    restore_volume_problem,
)
from etcd_operator.restore.progress import (
    can_restore_without,
    members_stopped,
    rebuild_is_running,
    stop_releases_data,
    stuck_pods,
)
from etcd_operator.restore.recovery import (
    ActiveRestore,
    FinishedRecovery,
    RecoveryState,
    describe_selection,
)
from etcd_operator.restore.report import STUCK_REFRESH_ADVICE, describe_recovery, with_loss_event
from etcd_operator.restore.result import SelectedSnapshot
from etcd_operator.restore.safety import QUORUM_LOST, safety_snapshot, safety_snapshot_is_blocked
from etcd_operator.restore.selection import select
from etcd_operator.restore.staging import is_staged, stage
from etcd_operator.standby.observation import STANDBY_FIELD
from etcd_operator.workload.names import peer_url
from etcd_operator.workload.objects import members_config_map

LATE_MEMBER_TIMEOUT_SECONDS = 300.0
"""How long to wait for the remaining members once the restored cluster has a quorum."""
_STUCK_START_ADVICE = (
    "The pods keep retrying. To start from another backup or empty instead, delete this resource and its PVCs, and "
    f"create it with another {RESTORE_FROM_FIELD} or none"
)


class _Verified(NamedTuple):
    """An EtcdRestore whose controller has selected and verified the snapshot."""

    request: RestoreRequest
    selected: SelectedSnapshot


def restore(observed: Observation) -> Plan | None:
    """Continue the restore in progress, or start a requested one."""
    state = observed.recovery_state
    if stop_releases_data(observed):
        reason = Reason(state.phase, "Not stopping the members: a PVC is being deleted, and would go with its pod")
        return save_recovery_state(observed, replace(state, restoring=None, rebuild=None), reason)
    if state.restoring is not None:
        active = state.restoring
        return _await_stop(observed, active) if active.stage == "Stopping" else _await_start(observed, active)
    return _restore_in_place(observed)


def await_safety_snapshot(observed: Observation) -> Plan | None:
    """Report and retry a blocked safety snapshot. The other rules keep running, because they may remove the cause."""
    verified = _next_request(observed)
    if verified is None or verified.request.source is None:
        return None
    safety = safety_snapshot(observed, verified.request, verified.request.source.destination)
    return safety if isinstance(safety, Plan) and safety_snapshot_is_blocked(safety) else None


def _next_request(observed: Observation) -> _Verified | None:
    """Return the EtcdRestore that lacks only its safety snapshot."""
    request = next(iter(unfinished_requests(observed)), None)
    if request is None or observed.record is None or observed.recovery_state.restoring is not None:
        return None
    if request.is_refresh and request.obstacle:
        return None
    if rebuild_is_running(observed) or awaits_restore(observed) or stop_obstacle(observed, request):
        return None
    run = observed.restores.run(request.id, "choose")
    if request.source is not None:
        source, run, _ = select(request, observed.restores.runs)
        request = replace(request, source=source)
    if run is None or not run.succeeded or run.outcome.chosen is None:
        return None
    if request.source is not None and not run.reads(request.source.destination):
        return None
    if not admits(observed, restore_operation(observed, request.description)):
        return None
    return _Verified(request, run.outcome.chosen)


def _restore_in_place(observed: Observation) -> Plan | None:
    """Stage the data of the next EtcdRestore, take its safety snapshot, and then stop all members."""
    if (verified := _next_request(observed)) is None:
        return None
    request = verified.request
    if request.source is None:
        return wait("RestoreFailed", f"{request.asked_by}: {request.source_error}")
    safety = safety_snapshot(observed, request, request.source.destination)
    if isinstance(safety, Plan) and safety_snapshot_is_blocked(safety):
        return None
    selected = verified.selected
    if request.is_refresh and (decided := request.source.ancestry) is not None:
        # No snapshot runs when the members stop, so every later one has the new data.
        ancestry = replace((selected.ancestry or decided).after(decided), time=timestamp(observed.now))
        selected = replace(selected, ancestry=ancestry)
    active = _planned_restore(observed, request, request.source, selected)
    # The safety snapshot comes last, because it lacks the writes that follow it.
    may_stage = safety_attempt(observed, request)[1] is None
    if (staging := stage(observed, active, request.source.destination, may_start=may_stage)) is not None:
        return staging
    if isinstance(safety, Plan):
        return safety
    state, reason = _initial_state(observed, replace(active, safety=safety, staged=is_staged(observed, active)))
    checks = [ConfirmLoss(lost_voters(observed), corrupt_voters(observed))] if safety == QUORUM_LOST else []
    plan = save_recovery_state(observed, state, reason, *checks, ConfirmRestore(request.id))
    return with_admission(observed, restore_operation(observed, request.description), plan)


def select_snapshot(observed: Observation, request: RestoreRequest, *confirmations: Action) -> Plan:
    """Select a snapshot for a restore that the cluster requests, which starts only after the live `confirmations`."""
    if request.source is None:
        return wait("RestoreFailed", f"{request.asked_by}: {request.source_error}")
    selection = select(request, observed.restores.runs)
    source, run, _ = selection
    if (unusable := restore_volume_problem(observed.snapshots.volumes, source, observed.spec.size)) is not None:
        return wait("RestoreFailed", f"{request.asked_by}: {unusable.message}")
    if run is not None and not run.reads(source.destination):
        steps = discard_selection(observed.key.namespace, run)
        return Plan(steps, reasons=(Reason("Verifying", RESELECTING),), requeue_after=REQUEUE_WAIT_SECONDS)
    if run is not None and run.ended and not run.succeeded:
        retry = f"It is retried every 15 minutes; to retry it now, delete Job {run.name}"
        return wait("RestoreFailed", f"{request.asked_by}: {run.why.removesuffix('.')}. {retry}")
    if run is None or run.outcome.chosen is None:
        steps = selection_steps(job_context(observed), request, selection, member_version(observed))
        detail = f"; {run.stall_reason}" if run is not None and run.stall_reason else ""
        message = Reason("Verifying", f"Selecting and verifying the snapshot{detail}")
        return Plan(steps=steps, reasons=(message,), requeue_after=REQUEUE_WAIT_SECONDS)
    selected = run.outcome.chosen
    if selected.ancestry is not None:
        ancestry = selected.ancestry.after(source.ancestry)
        if source.ancestry is not None and source.ancestry.forks:  # unlike the Job, the search knows of a handover
            ancestry = replace(ancestry, remote_parent=source.ancestry.remote_parent)
        selected = replace(selected, ancestry=ancestry)
    elif source.ancestry is not None and not source.ancestry.forks:  # a snapshot that triad did not take
        selected = replace(selected, ancestry=source.ancestry)
    state, reason = _initial_state(observed, _planned_restore(observed, request, source, selected))
    return save_recovery_state(observed, state, reason, ConfirmRestore(request.id), *confirmations)


def _planned_restore(
    observed: Observation, request: RestoreRequest, source: RestoreSource, selected: SelectedSnapshot
) -> ActiveRestore:
    return ActiveRestore(
        id=request.id,
        asked_by=request.asked_by,
        stage="Stopping",
        chosen=selected,
        destination=StoredLocation.of(source.destination),
        members=tuple(observed.pod_name(i) for i in range(observed.spec.size)),
        bump=source.bump if source.bump is not None else _revision_bump(observed, selected),
        before=max((m.revision for m in observed.members), default=0),
        old_cluster=observed.cluster_id or (observed.record.cluster_id if observed.record else 0),
    )


def _initial_state(observed: Observation, active: ActiveRestore) -> tuple[RecoveryState, Reason]:
    state = observed.recovery_state
    running = observed.stateful_set is not None and (observed.replicas > 0 or bool(observed.pods))
    message = f"{active.asked_by}: restoring {describe_selection(active.chosen)}"
    message += "; stopping all members" if running else ""
    state = replace(state, awaits=False, restoring=active, rebuild=None, lasting=None, doubted_since=0.0)
    return state, Reason(active.stage, message)


def _revision_bump(observed: Observation, selected: SelectedSnapshot) -> int | None:
    """Return the bump that exceeds every revision that clients have seen, or None if the default does.

    An earlier restore has already used the revisions that the default reaches from data that predates it.
    """
    known = [
        *(member.revision for member in observed.members),
        *(taken.revision for taken in observed.snapshots.catalogue),
        *(max(done.before, done.after) for done in observed.recovery_state.finished),
        selected.replay.highest_revision if selected.replay is not None else 0,
    ]
    earlier_bumps = round((max(known) - selected.restored_revision) / DEFAULT_REVISION_BUMP)
    return (earlier_bumps + 1) * DEFAULT_REVISION_BUMP if earlier_bumps > 0 else None


def _await_stop(observed: Observation, active: ActiveRestore) -> Plan:
    """Wait until all members have stopped, so that none accepts writes or runs on old data during the restore."""
    in_place = active.safety is not None and not observed.ephemeral
    if in_place and not can_restore_without(stuck_pods(observed), observed.record, len(active.members)):
        return _postpone(observed, active)
    if not members_stopped(observed) or not observed.restores.stopped:
        who = join_names([p.name for p in observed.pods]) or "all members"
        return wait("Stopping", f"Stopping {who}{observed.pod_problems}", REQUEUE_SOON_SECONDS)
    going = replace(active, stage="Restoring", pending=active.members)
    state = replace(observed.recovery_state, restoring=going, last_id=active.id, history=observed.history)
    message = f"All members have stopped; starting them from {describe_selection(active.chosen)}"
    return start_members(observed, state, message, ConfirmStopped(active.id))


def start_members(observed: Observation, state: RecoveryState, message: str, confirmation: Action) -> Plan:
    """Replace the record with that of the restored cluster, after which its members may start."""
    assert state.restoring is not None  # noqa: S101
    # List no member under its pod name, so that a pod without restored data cannot start empty.
    initial = tuple((f"restored-{i}", peer_url(observed, i)) for i in range(len(state.restoring.members)))
    active = replace(state.restoring, auth=auth_reset(observed))
    state = replace(state, restoring=active, history=history_with_restore(observed, state.history, active))
    saved = Step(Apply(members_config_map(observed, ClusterRecord(initial, True, recovery=state))), message)
    steps = (Step(confirmation, message, quiet=True), *invalidate_passwords(observed, message), saved)
    return Plan(steps, reasons=(Reason(state.phase, message),), requeue_after=REQUEUE_SOON_SECONDS)


def _postpone(observed: Observation, active: ActiveRestore) -> Plan:
    """Start the members again on their data, which is unchanged. The restore restarts when enough pods can stop.

    A dead node shows only when its pod fails to terminate, and releasing that pod may need manual action.
    """
    problem = f"{join_names(stuck_pods(observed))} cannot stop{observed.pod_problems}"
    message = f"{active.asked_by}: postponing the restore and starting the other members again, because {problem}"
    state = replace(observed.recovery_state, restoring=None)
    return save_recovery_state(observed, state, Reason(active.stage, message))


def _await_start(observed: Observation, active: ActiveRestore) -> Plan:
    """Wait for the members to start on the restored data, then record the restore as finished."""
    data = describe_selection(active.chosen)
    replay = active.chosen.replay
    if not observed.has_quorum:
        who = join_names(active.pending) or "all members"
        message = f"Starting {who} from {data}{observed.pod_problems}"
        is_first_start = active.asked_by == RESTORE_FROM_FIELD and not active.served_since
        if observed.pod_problems and is_first_start and not is_rehearsal_copy(observed.meta):
            message += f". {_STUCK_START_ADVICE}"
        elif observed.pod_problems and active.asked_by == REFRESH_FIELD:
            message += f". {STUCK_REFRESH_ADVICE}"
        return wait("Restoring", message)
    unresponsive = [m.pod for m in observed.members if not m.alive]
    may_wait = observed.now - (active.served_since or observed.now) < LATE_MEMBER_TIMEOUT_SECONDS
    if unresponsive and may_wait:
        message = f"Starting {join_names(unresponsive)} from {data}{observed.pod_problems}"
        return wait("Restoring", message, REQUEUE_SOON_SECONDS)
    if active.auth is not None and may_wait and is_recreating_users(observed):
        return wait("Restoring", "Recreating the users in the restored data", REQUEUE_SOON_SECONDS)
    after = max((m.revision for m in observed.members), default=0)
    done = FinishedRecovery(
        id=active.id,
        asked_by=active.asked_by,
        time=timestamp(observed.now),
        source=active.chosen.key,
        before=active.before,
        after=after,
        snapshot=active.chosen.restored_revision,
        safety=active.safety,
        timeline=replay.timeline if replay is not None else "",
        revision_time=replay.time if replay is not None else "",
        snapshot_time=active.chosen.time,
        warning=active.chosen.warning,
        former_owner=active.former_owner(observed.meta.uid),
    )
    state = observed.recovery_state
    is_initial = active.asked_by in (RESTORE_FROM_FIELD, STANDBY_FIELD)
    # A volume that etcd found empty may have the copy that an interrupted restore or rebuild had set aside.
    keeps_old_data = is_initial and bool(state.empty_volumes)
    ended = replace(
        state,
        history=observed.history,
        empty_volumes=(),
        staging=None,
        restoring=None,
        lasting=active if observed.ephemeral else None,
        leftovers=() if observed.ephemeral or keeps_old_data else active.members,
        finished=state.with_finished(done),
    )
    plan = save_recovery_state(observed, ended, Reason(ended.phase or "Restored", describe_recovery(done)))
    is_expected = is_initial or active.asked_by == REFRESH_FIELD
    return plan if is_expected and not done.warning else with_loss_event(plan, done)


def clean_up_old_data(observed: Observation) -> Plan | None:
    """Delete the old data once every member is ready and needs no restart.

    Each member needs a Job on its own node, because only a pod that mounts the volume can delete from it.
    """
    left = observed.recovery_state.leftovers
    # A restart may wait for a maintenance window, but a refresh must not.
    awaits_restart = not any(request.is_refresh for request in observed.restores.requests)
    unsettled = any((p.outdated and awaits_restart) or not p.ready for p in observed.pods)
    if not left or cleans_up_at_start(observed, observed.recovery_state) or unsettled:
        return None
    runs = {pod: observed.restores.run(observed.recovery_state.last_id, "tidy", pod) for pod in left}
    message = f"Deleting the pre-restore data from the volumes of {join_names(left)}"
    return run_cleanup_jobs(runs, partial(cleanup_job, observed), message)
