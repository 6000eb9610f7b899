"""Recovers from a permanent loss of quorum, from the best survivor, a continuous backup or the newest snapshot.

Each can lose acknowledged writes, so recovery requires `spec.recovery`, never runs for members that are merely down,
and reports the loss. `--force-new-cluster` keeps the cluster and member IDs, removes all other members and drops the
entries that are not known to be committed (etcd, "Disaster recovery").
"""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import Action, Delete, Plan, Reason, proceed, timestamp, wait
from common.sdk.control import REQUEUE_SOON_SECONDS, REQUEUE_WAIT_SECONDS, join_names
from common.sdk.resources import epoch
from etcd_operator.api.v1 import RestoreFrom
from etcd_operator.api.v1_stream import streaming_schedules
from etcd_operator.cluster.calls import ConfirmLoss, ConfirmStopped, ConfirmVolume
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.record import save_recovery_state
from etcd_operator.membership.evidence import deletion_releases_data, lost_voters, unverified_pvcs
from etcd_operator.quorum_loss import quorum
from etcd_operator.quorum_loss.lost_record import first_start_was_interrupted
from etcd_operator.restore.auth import invalidate_passwords
from etcd_operator.restore.lineage import superseded_condition
from etcd_operator.restore.objects import ensure_job, rebuild_job
from etcd_operator.restore.observation import (
    ObservedRestoreJob,
    RestoreRequest,
    Survivor,
    build_request,
    make_restore_id,
    resolve_source,
    with_alternatives,
)
from etcd_operator.restore.progress import (
    can_restore_without,
    fits_on_volumes,
    members_stopped,
    quorum_is_back,
    stuck_pods,
)
from etcd_operator.restore.recovery import ActiveRebuild, FinishedRecovery
from etcd_operator.restore.report import describe_recovery, with_loss_event
from etcd_operator.restore.result import SelectedSnapshot
from etcd_operator.restore.selection import select
from etcd_operator.restore.stages import select_snapshot

CONFIRM_LOSS_SECONDS = 10.0
"""The delay between first observing a loss and confirming it by a live read."""
ELECTION_SECONDS = 30.0
"""The same delay if the responding members might still form a quorum."""
SURVIVOR_TIMEOUT_SECONDS = 120.0
"""How long to wait for unresponsive survivors, which may have newer data."""
STREAM_TIMEOUT_SECONDS = 600.0
STREAM_START_TIMEOUT_SECONDS = 120.0
"""How long a rebuild waits for the Job that reads the continuous backup to finish, and to start."""


def recover_quorum(observed: Observation) -> Plan | None:
    """Continue a rebuild, or start a recovery if the spec allows it and the loss is proven twice."""
    rebuild = observed.recovery_state.rebuild
    if rebuild is not None:
        if quorum_is_back(observed):
            state = replace(observed.recovery_state, rebuild=None, doubted_since=0.0)
            return save_recovery_state(observed, state, Reason("QuorumBack", "Quorum is back; cancelling the rebuild"))
        match rebuild.stage:
            case "Stopping":
                return _await_stop(observed, rebuild)
            case "Forcing":
                return _force_new_cluster(observed, rebuild)
            case "Starting":
                return _await_start(observed, rebuild)
    if observed.has_quorum or not quorum.quorum_is_lost(observed):
        return None
    if observed.spec.recovery.quorum_loss != "Rebuild" and not first_start_was_interrupted(observed):
        return None
    if (superseded := superseded_condition(observed)) is not None:
        return wait("QuorumLost", f"Not recovering from the quorum loss. {superseded.message}")
    lost, voters = quorum.count_lost_voters(observed)
    return _start_recovery(observed, lost == voters)


def _start_recovery(observed: Observation, all_lost: bool) -> Plan | None:
    gone = lost_voters(observed)
    since = observed.recovery_state.doubted_since
    message = f"The data of {join_names(gone)} is gone"
    confirming = f"{message}; confirming the loss before rebuilding"
    if not since:
        doubted = replace(observed.recovery_state, doubted_since=observed.now)
        return save_recovery_state(observed, doubted, Reason("QuorumLost", confirming))
    if observed.now - since < (CONFIRM_LOSS_SECONDS if quorum.loss_is_certain(observed) else ELECTION_SECONDS):
        return wait("QuorumLost", confirming, REQUEUE_SOON_SECONDS)
    if pinned := [pod.name for pod in observed.pods if deletion_releases_data(observed, pod.name)]:
        cause = f"the PVC of {join_names(pinned)} is being deleted and would go with the pod"
        return wait("QuorumLost", f"{message}. Not rebuilding: {cause}. See the AtRisk condition to keep the data.")
    if all_lost and (unexamined := unverified_pvcs(observed)):
        cause = f"PVC {join_names(unexamined)} may hold newer data"
        advice = f"Delete ConfigMap {observed.key.name}-members if it is outdated, or create an EtcdRestore."
        return wait("QuorumLost", f"{message}. Not restoring a snapshot: {cause}. {advice}")
    if all_lost:
        request = _automatic_request(observed, gone)
        return None if request.source is None else select_snapshot(observed, request, ConfirmLoss(gone))
    if observed.ephemeral:
        cause = "the remaining data is in emptyDirs, which are deleted with their pods"
        advice = "Take a snapshot of a responding member and restore it."
        return wait("QuorumLost", f"{message}. Not rebuilding: {cause}. {advice}")
    return _rebuild_from_survivor(observed, gone, message)


def _rebuild_from_survivor(observed: Observation, gone: tuple[str, ...], message: str) -> Plan:
    left = quorum.remaining_voters(observed)
    answering = [s for s in observed.restores.survivors if left.get(s.pod) == s.id]
    unresponsive = quorum.unresponsive_voters(observed)
    if not answering:
        who = join_names(unresponsive) or "another member"
        waiting = f"{message}; waiting for {who} to respond{observed.pod_problems}"
        # Nothing shows that the backup is ahead of a member that does not respond.
        if streaming_schedules(observed.spec.snapshots):
            waiting += ". To restore the continuous backup instead, run `triad restore`, or create an EtcdRestore"
        return wait("QuorumLost", waiting)
    if unresponsive and observed.now - observed.recovery_state.doubted_since < SURVIVOR_TIMEOUT_SECONDS:
        who = join_names(unresponsive)
        return wait("QuorumLost", f"{message}; waiting for {who}, which may have newer data{observed.pod_problems}")
    best = max(answering, key=_log_position)
    known = [s.revision for s in answering] + [s.revision for s in observed.snapshots.catalogue]
    stream = _restore_from_backup(observed, gone, best)
    if isinstance(stream, Plan):
        return stream
    rebuild = ActiveRebuild(
        id=make_restore_id(observed.meta.uid, "rebuild", str(observed.recovery_state.doubted_since)),
        stage="Stopping",
        survivor=best.pod,
        member=best.id,
        volume=observed.volume_uid(best.pod),
        before=max(known),
        lost=gone,
        warning=stream,
    )
    why = f"{message}; stopping all members to rebuild the cluster from {best.pod} at revision {best.revision}"
    state = replace(observed.recovery_state, rebuild=rebuild, doubted_since=0.0)
    return save_recovery_state(observed, state, Reason("Rebuilding", why), ConfirmLoss(gone))


def _automatic_request(observed: Observation, gone: tuple[str, ...]) -> RestoreRequest:
    """Request the most recent data of all destinations. Without a schedule, manual action is required."""
    prefix = f"{observed.key.namespace}/{observed.key.name}"
    schedules = observed.spec.snapshots
    continuous = bool(streaming_schedules(schedules))
    source = resolve_source(RestoreFrom(to_latest=continuous), prefix, schedules, {})
    if not isinstance(source, str):
        source = with_alternatives(source, prefix, schedules, observed.restores.on_demand)
        source = replace(source, best_effort=continuous, backups_of=observed.meta.uid)
    id_ = make_restore_id(observed.meta.uid, "snapshot", str(observed.recovery_state.doubted_since))
    return build_request(id_, f"The data of {join_names(gone)} is gone", source)


def _restore_from_backup(observed: Observation, gone: tuple[str, ...], best: Survivor) -> Plan | str:
    """Restore the backup if it is ahead of the survivor, which may have lagged behind the lost members.

    Otherwise return why it could not be used, or an empty string if it has nothing that the survivor lacks.
    """
    request = _automatic_request(observed, gone)
    snapshot_is_ahead = any(taken.revision > best.revision for taken in observed.snapshots.catalogue)
    if request.source is None or (request.source.target is None and not snapshot_is_ahead):
        return ""
    backup = "The backup" if request.source.target is None else "The continuous backup"
    request, problem = _without_unreadable(observed, request)
    unreadable = f"{backup} could not be read: {problem}" if problem else ""
    _, run, searches = select(request, observed.restores.runs)
    if all(search.id in request.abandoned for search in searches):
        return unreadable
    selected = None if run is None else run.outcome.chosen
    if selected is not None:
        if not _is_ahead(observed, selected, best):
            return unreadable
        ahead = f"{backup} reaches revision {selected.restored_revision}, but"
        if not fits_on_volumes(observed, selected):
            return f"{ahead} the volumes are too small to restore it"
        if not can_restore_without(stuck_pods(observed), observed.record, observed.spec.size):
            return f"{ahead} too many pods are stuck on dead nodes to restore it"
    return select_snapshot(observed, request, ConfirmLoss(gone))


def _without_unreadable(observed: Observation, request: RestoreRequest) -> tuple[RestoreRequest, str]:
    """Stop waiting for the destinations that fail or take too long, and return the problem of the first.

    A survivor has nearly all data, so no destination is worth a longer outage.
    """
    problems: dict[str, str] = {}
    for _ in range(2):  # giving up a destination can bring an on-demand snapshot into the selection
        searches = select(request, observed.restores.runs).searches
        runs = ((search.id, search.run) for search in searches if search.run is not None)
        problems = {id_: problem for id_, run in runs if (problem := _stream_problem(run, observed.now))}
        request = replace(request, abandoned=frozenset(problems))
    empty = {search.id for search in searches[1:] if search.found_nothing}
    return request, next((problem for id_, problem in problems.items() if id_ not in empty), "")


def _stream_problem(run: ObservedRestoreJob, now: float) -> str:
    if run.ended and not run.succeeded:
        return run.why
    timeout = STREAM_START_TIMEOUT_SECONDS if run.stall_reason else STREAM_TIMEOUT_SECONDS
    if run.outcome.chosen is not None or now - run.started_at < timeout:
        return ""
    message = f"Job {run.name} reported no result in {timeout:g} s"
    return f"{message}: {run.stall_reason}" if run.stall_reason else message


def _is_ahead(observed: Observation, selected: SelectedSnapshot, best: Survivor) -> bool:
    """Whether the backup continues the survivor's history. The prefix may also hold that of another cluster.

    A rebuild keeps the cluster ID, so revisions that were recorded before the last one may have been discarded by it.
    """
    end = selected.replay or selected
    record = observed.record
    if record is None or end.cluster_id != f"{record.cluster_id:x}":
        return False
    discarded = any(
        epoch(end.time) < epoch(done.time) for done in observed.recovery_state.finished if not done.snapshot
    )
    return end.revision > best.revision and not discarded


def _await_stop(observed: Observation, rebuild: ActiveRebuild) -> Plan:
    """Wait until all members have stopped: the Job needs the volume, and no old member may contact the new cluster."""
    if not members_stopped(observed) or not observed.restores.stopped:
        who = join_names([p.name for p in observed.pods]) or "all members"
        return wait("Rebuilding", f"Stopping {who}{observed.pod_problems}", REQUEUE_SOON_SECONDS)
    message = f"Rebuilding {rebuild.survivor} as a single-member cluster"
    plan = _advance(observed, rebuild, "Forcing", message, ConfirmStopped(rebuild.id))
    return replace(plan, steps=(*invalidate_passwords(observed, message), *plan.steps))


def _force_new_cluster(observed: Observation, rebuild: ActiveRebuild) -> Plan:
    """Run --force-new-cluster on the survivor's volume in a Job. Repeating it is safe until another member joins."""
    if observed.volume_uid(rebuild.survivor) != rebuild.volume:
        return _cancel(observed, rebuild)
    run = observed.restores.run(rebuild.id, "rebuild")
    if run is not None and run.succeeded:
        after = replace(rebuild, after=run.outcome.revision)
        message = f"{rebuild.survivor} is now a single-member cluster"
        return _advance(observed, after, "Starting", message, ConfirmVolume(rebuild.survivor, rebuild.volume))
    if run is not None and run.ended:
        kept = f"if there was enough space, its original data is in before-{rebuild.id} on its volume"
        return wait("RebuildFailed", f"Rebuilding {rebuild.survivor} failed: {run.why}; {kept}")
    message = f"Rebuilding {rebuild.survivor} as a single-member cluster"
    detail = f"; {run.stall_reason}" if run is not None and run.stall_reason else ""
    steps = ensure_job(rebuild_job(observed, rebuild), run, message)
    return Plan(steps=steps, reasons=(Reason("Rebuilding", message + detail),), requeue_after=REQUEUE_WAIT_SECONDS)


def _cancel(observed: Observation, rebuild: ActiveRebuild) -> Plan:
    """Start the members again, because only a pod can report what the survivor's new PVC holds."""
    message = f"Cancelling the rebuild: the PVC of {rebuild.survivor} was deleted or recreated"
    run = observed.restores.run(rebuild.id, "rebuild")
    if run is None:
        state = replace(observed.recovery_state, rebuild=None)
        return save_recovery_state(observed, state, Reason("Rebuilding", message))
    if run.terminating:
        return wait("Rebuilding", message, REQUEUE_SOON_SECONDS)
    job = Delete("batch/v1", "Job", observed.key.namespace, run.name, run.uid, propagation="Foreground")
    return proceed("Rebuilding", message, job)


def _await_start(observed: Observation, rebuild: ActiveRebuild) -> Plan:
    """Finish the rebuild once the survivor responds. The scaling rules then add the other members on empty volumes."""
    alive = any(m.pod == rebuild.survivor and m.alive for m in observed.members)
    if not alive:
        return wait("Rebuilding", f"Starting {rebuild.survivor}{observed.pod_problems}", REQUEUE_SOON_SECONDS)
    after = max(rebuild.after, max(m.revision for m in observed.members))
    done = FinishedRecovery(
        id=rebuild.id,
        asked_by="spec.recovery",
        time=timestamp(observed.now),
        source=rebuild.survivor,
        before=rebuild.before,
        after=after,
        warning=rebuild.warning,
    )
    state = replace(
        observed.recovery_state,
        rebuild=None,
        leftovers=(rebuild.survivor,),
        last_id=rebuild.id,
        finished=observed.recovery_state.with_finished(done),
    )
    return with_loss_event(save_recovery_state(observed, state, Reason("Rebuilding", describe_recovery(done))), done)


def _advance(observed: Observation, rebuild: ActiveRebuild, stage: str, message: str, *confirmations: Action) -> Plan:
    moved = replace(rebuild, stage=stage)
    state = replace(observed.recovery_state, rebuild=moved)
    return save_recovery_state(observed, state, Reason("Rebuilding", message), *confirmations)


def _log_position(survivor: Survivor) -> tuple[int, int]:
    """Rank a survivor. Committed entries form one history, so the one that got furthest has the others' data.

    The revision comes first: after a crash, a member's database can be ahead of the commit index in its log.
    """
    return survivor.revision, survivor.raft_index
