"""Move the replicas to new volumes, one at a time. server/volumes/move_observation.py describes the phases.

A StatefulSet cannot skip one ordinal, so it is deleted, without its pods, while a replica is stopped. Every deletion of
a PVC follows a live read of the other PVC that has the data.
"""

from __future__ import annotations

from collections.abc import Iterator

from msgspec import UNSET
from msgspec.structs import replace

from common.sdk import (
    JOB,
    POD,
    PVC,
    Action,
    Apply,
    Delete,
    Gate,
    ObservedPVC,
    Operation,
    OperationType,
    Plan,
    Refused,
    Step,
    proceed,
    wait,
)
from common.sdk.control import REQUEUE_WAIT_SECONDS
from common.sdk.engine import combine
from common.sdk.operations import CLOSED_WINDOW, operation_waits, prepared_steps
from common.sdk.storage import VOLUME_TOO_SMALL
from common.sdk.volumes import (
    CLASS_POLL_SECONDS,
    DATA_DOES_NOT_FIT,
    MOVING_VOLUMES,
    STORAGE_CLASS_MISSING,
    orphan_stateful_set,
    replace_unbound_pvc,
)
from prom_operator.server import calls
from prom_operator.server.full_disks.rollouts import confirm_replicas
from prom_operator.server.full_disks.wal_repair import repairable_pods, restart_blocker
from prom_operator.server.names import ALERTMANAGER
from prom_operator.server.observation import Workload, requested_bytes
from prom_operator.server.operations.observation import volume_move
from prom_operator.server.reloads.rules import reload_obstacle
from prom_operator.server.rollout.rules import immutable_changes
from prom_operator.server.volumes import move_objects as objects
from prom_operator.server.volumes.move_objects import Task, move_job_name
from prom_operator.server.volumes.move_observation import MoveRecord, Phase, ReplicaMove
from prom_operator.server.volumes.rules import replaced_pvcs
from prom_operator.server.volumes.static_volumes import static_volume_problem
from prom_operator.server.workload.groups import groups
from prom_operator.server.workload.observation import ServerPod

MOVE_FAILED = "VolumeMoveFailed"
BLOCKED_MOVE_REASONS = (MOVE_FAILED, DATA_DOES_NOT_FIT, STORAGE_CLASS_MISSING)
_PROGRESS = {
    "check": "Checking that the data of {} fits",
    "copy": "Copying the data of {} to a staging PVC",
    "restore": "Copying the data of {} to its new PVC",
}


def refuse_interrupting_move(observed: Workload) -> None:
    """Refuse an edit that would strand a replica's data, start it without room, or leave pods without a StatefulSet."""
    if (move := observed.move) is None:
        return
    pod = move.record.pod
    name = move.record.stateful_set
    field = ""
    has_volume = observed.pvc_template is not None and observed.pvc_name(pod) == move.record.pvc
    strands_data = move.is_stranded and not has_volume
    lacks_room = move.needs_room and not (has_volume and _keeps_room(observed, move))
    if strands_data or lacks_room:
        field = "spec.storage"
    elif name not in observed.stateful_sets:
        controlled = any(shard.name == name for shard in observed.shards)
        orphans = not controlled and any(other.stateful_set == name for other in observed.pods)
        field = "spec.shards" if move.stops_pod or orphans else ""
    if field:
        message = f"{field}: the edit takes effect once the data of {pod} is on its new volume"
        raise Refused("VolumeMoveInProgress", message, REQUEUE_WAIT_SECONDS, field=field)


def _keeps_room(observed: Workload, move: ReplicaMove) -> bool:
    """Whether the spec neither sends the replica back to its old volume, nor on to a smaller one than was checked."""
    if move.record.spec_digest == objects.spec_digest(observed):
        return True
    size = requested_bytes(observed.pvc_template or {}) or 0
    return move.source is None and size >= move.staging.requested


def replicas_to_move(observed: Workload) -> list[tuple[str, ObservedPVC]]:
    """Return the pods whose PVCs are still to be replaced, in order. A failing one is first: the move may fix it."""
    replaced = () if observed.hibernates or static_volume_problem(observed) else replaced_pvcs(observed)
    pvcs = {pvc.name: pvc for pvc in observed.claims if pvc.uid in replaced}
    pods = (f"{name}-{n}" for name in observed.stateful_sets if pvcs for n in reversed(range(observed.spec.replicas)))
    found = [(pod, pvcs[observed.pvc_name(pod)]) for pod in pods if observed.pvc_name(pod) in pvcs]
    return sorted(found, key=lambda item: not _is_failing(observed, item[0]))


def move_operation(observed: Workload, pod: str) -> Operation:
    """Return the move of a replica that has not been stopped yet. It is a repair if the volume keeps the pod down."""
    operation = volume_move(pod)
    unbound = any(pvc.waits for pvc in observed.claims if pvc.name == observed.pvc_name(pod))
    if unbound or pod in observed.out_of_space:
        return replace(operation, type=OperationType.REPAIR, identity="move")
    unsaved = observed.names is ALERTMANAGER and pod in observed.pods_needing_room
    return replace(operation, obstacle=observed.room_obstacle(pod)) if unsaved else operation


def move_volumes(observed: Workload, gate: Gate) -> Plan:
    """Return the next step of the move in progress, or start one. `gate` includes what the same plan starts."""
    move = observed.move
    if move is None:
        return combine(_delete_jobs(observed), _start(observed, gate))
    match move.record.phase:
        case "Checking":
            return _check(observed, move, gate)
        case "Copying":
            return _copy(observed, move)
        case "Copied":
            return _replace(observed, move)
        case "Restored":
            return _finish(observed, move)


def _start(observed: Workload, gate: Gate) -> Plan | None:
    if (problem := static_volume_problem(observed)) is not None:
        code = problem.code if problem.code in BLOCKED_MOVE_REASONS else MOVE_FAILED
        return wait(code, problem.message, CLASS_POLL_SECONDS)
    for pod, pvc in replicas_to_move(observed)[:1]:
        if pvc.waits:
            member = next(member for group in groups(observed) for member in group.members if member.name == pod)
            return _await_stateful_set(observed, pod) or replace_unbound_pvc(observed.meta.namespace, member)
        if (waiting := _await_turn(gate, move_operation(observed, pod))) is not None:
            return waiting
        record = MoveRecord(pod=pod, pvc=pvc.name, source_uid=pvc.uid, spec_digest=objects.spec_digest(observed))
        return _moving(
            f"Creating a staging PVC for {pod}", calls.CreateMoveClaim(objects.staging_pvc(observed, record))
        )
    return None


def _check(observed: Workload, move: ReplicaMove, gate: Gate) -> Plan:
    pod = move.record.pod
    first = next((name for name, _ in replicas_to_move(observed)), pod)
    healthy = pod in _ready_pods(observed) and not _is_failing(observed, pod)
    gives_way = first != pod and _is_failing(observed, first) and healthy
    if gives_way or not _is_desired(observed, move):
        return _delete_staging(observed, move, f"The volume of {pod} is not moved now")
    if (failed := _failure(observed, move, "copy")) is not None:
        return failed
    operation = move_operation(observed, pod)
    if (waiting := _await_turn(gate, operation)) is not None:
        # The result of the check would be days old when the window opens.
        return combine(waiting, _delete_jobs(observed) if gate.blocker(operation) == CLOSED_WINDOW else None)
    if operation.obstacle:
        remedy = "Free space on the volume, or delete the pod and lose the silences that no other replica has"
        return _moving(f"Waiting for {pod} to save its silences before moving its full volume. {remedy}")
    waiting = _run(observed, move, "check") or _await_stateful_set(observed, pod) or _await_others(observed, pod)
    unused = calls.ConfirmUnused(move.record.pvc, except_pod=pod)
    checks = (step.action for step in confirm_replicas(observed, move.record.stateful_set))
    record = replace(move.record, source_full=True if pod in observed.pods_needing_room else UNSET)
    why = f"Stopping {pod} to move its volume"
    stop = _record(replace(move, record=record), "Copying", why, unused, *checks)
    return waiting or replace(stop, steps=prepared_steps(stop.steps, observed.key, operation))


def _copy(observed: Workload, move: ReplicaMove) -> Plan:
    """Go back whenever the pod should run again, or has run. Only its StatefulSet can replace another, lost pod."""
    pod = move.record.pod
    started = observed.move_jobs.get(move_job_name(move, "copy")) is not None
    stopping = _stop(observed, move)
    lost = set(_other_pods(observed, pod)) - {other.name for other in observed.pods}
    interrupted = (lost or _failure(observed, move, "copy")) and not move.needs_room
    if interrupted or not _is_desired(observed, move) or (started and stopping):
        return _record(move, "Checking", f"Starting {pod} on its old volume")
    verified = f"The copy of the data of {pod} is verified"
    return stopping or _run(observed, move, "copy") or _record(move, "Copied", verified, _confirm_stopped(move))


def _replace(observed: Workload, move: ReplicaMove) -> Plan:
    pod = move.record.pod
    name = move.record.pvc
    stopping = _stop(observed, move)
    if move.is_overtaken:
        return _conflict(move, f"To restore the data instead, delete PVC {name}")
    if (source := move.source) is not None:
        if stopping or not _is_desired(observed, move):
            return _record(move, "Checking", f"Starting {pod} on its old volume", calls.ConfirmClaim(name, source.uid))
        return _delete_current(observed, move, source, f"Deleting the old PVC {name}")
    if stopping is not None:
        return stopping
    if move.current is None:
        return _moving(f"Creating the new PVC {name}", calls.CreateMoveClaim(objects.target_pvc(observed, move)))
    if move.target is None:
        release = Step(calls.ReleaseClaim(name), f"Deleting the finished Job pods that keep PVC {name}", quiet=True)
        return combine(_moving(f"Waiting for PVC {name} to be deleted"), _delete_jobs(observed, release))
    if move.origin != objects.target_origin(observed, move):
        return _delete_current(observed, move, move.target, f"Deleting the unused PVC {name}: spec.storage has changed")
    verified = f"Starting {pod} on its new volume"
    return _run(observed, move, "restore") or _record(move, "Restored", verified, _confirm_stopped(move))


def _finish(observed: Workload, move: ReplicaMove) -> Plan:
    """Keep the staging PVC until the server has loaded its data."""
    pod = move.record.pod
    target = move.target
    if target is None:
        return _conflict(move, "To restore the data, copy it from there")
    expected = (
        move.record.stateful_set in observed.stateful_sets and int(pod.rpartition("-")[2]) < observed.spec.replicas
    )
    if expected and pod not in _ready_pods(observed):
        return combine(_moving(f"Waiting for {pod} to be ready on its new volume"), _delete_jobs(observed))
    return _delete_staging(observed, move, f"The volume of {pod} is moved", calls.ConfirmClaim(target.name, target.uid))


def _is_desired(observed: Workload, move: ReplicaMove) -> bool:
    """Whether the old PVC is still to be replaced, and by a PVC like the staging one."""
    if move.needs_room and move.source is not None:  # an edit of the volumes is refused meanwhile
        return True
    listed = any(pvc.uid == move.record.source_uid for _, pvc in replicas_to_move(observed))
    return listed and move.record.spec_digest == objects.spec_digest(observed) and not move.staging.terminating


def _stop(observed: Workload, move: ReplicaMove) -> Plan | None:
    """Return None once neither the pod nor its StatefulSet exists."""
    namespace = observed.meta.namespace
    pod = move.record.pod
    for shard in (shard for shard in observed.shards if shard.name == move.record.stateful_set):
        why = f"Deleting StatefulSet {shard.name} while {pod} is moved; its other pods keep running"
        return _moving(why) if shard.deleting else _moving(why, orphan_stateful_set(namespace, shard.name, shard.uid))
    if not move.pod_uid:
        return None
    delete = () if move.pod_terminating else (Delete(POD.api_version, POD.kind, namespace, pod, move.pod_uid),)
    return _moving(f"Stopping {pod} to move its volume", *delete)


def _run(observed: Workload, move: ReplicaMove, task: Task) -> Plan | None:
    """Return None once the Job has succeeded. It starts when no pod of another Job is left."""
    name = move_job_name(move, task)
    jobs = observed.move_jobs
    progress = _PROGRESS[task].format(move.record.pod)
    if (job := jobs.get(name)) is None:
        if jobs.jobs or jobs.with_pods:
            return _await_no_jobs(observed, progress)
        stopped = () if task == "check" else (_confirm_stopped(move),)
        return _moving(progress, *stopped, Apply(objects.move_job(observed, move, task)))
    if job.start_error and task == "restore" and move.target is not None and not move.target.capacity:
        return _moving(
            f"{progress}: PVC {move.target.name} has no volume yet. If none is provisioned, create a PersistentVolume "
            f"for it or change spec.storage. The data is on PVC {move.staging.name}. Job {name}: {job.start_error}"
        )
    if not job.ended:
        return _moving(f"{progress}: Job {name} has not started: {job.start_error}" if job.start_error else progress)
    return _failure(observed, move, task)


def _failure(observed: Workload, move: ReplicaMove, task: Task) -> Plan | None:
    """A failed Job is kept, so that it does not stop the pod again and again."""
    job = observed.move_jobs.get(move_job_name(move, task))
    if job is None or job.succeeded or not job.ended:
        return None
    pod = move.record.pod
    too_small = job.result.reason == VOLUME_TOO_SMALL
    state = f"stays stopped, with its data on PVC {move.staging.name}" if task == "restore" else "keeps its old volume"
    remedy = "Raise the size in spec.storage" if too_small else "Change spec.storage"
    if task == "copy" and move.needs_room:
        state = "stays stopped, because its old volume is full and the copy failed"
        remedy = f"Either delete PVC {move.staging.name} to start it there, which can lose its newest samples"
    message = f"{pod} {state}: {job.result.message or job.result.reason}. {remedy}, or delete Job {job.name} to retry"
    return wait(DATA_DOES_NOT_FIT if too_small else MOVE_FAILED, message, None)


def _conflict(move: ReplicaMove, alternative: str) -> Plan:
    message = (
        f"PVC {move.record.pvc} was deleted or used by something else during its move. The earlier data of "
        f"{move.record.pod} is on PVC {move.staging.name}; delete that PVC if you do not need it. {alternative}"
    )
    return wait(MOVE_FAILED, message, None)


def _await_turn(gate: Gate, operation: Operation) -> Plan | None:
    if (blocker := gate.blocker(operation)) is None:
        return None
    reason = operation_waits(operation, blocker)
    external = blocker.type in (OperationType.CLOSED_WINDOW, OperationType.SNAPSHOT)
    return Plan(reasons=(reason,)) if external else _moving(reason.message)


def _await_stateful_set(observed: Workload, pod: str) -> Plan | None:
    name = pod.rpartition("-")[0]
    shard = next((shard for shard in observed.shards if shard.name == name), None)
    current = shard and not shard.deleting and (shard.replaced or (shard.generation_observed and shard.pinned))
    if current and name not in (*immutable_changes(observed), *observed.blocked_stateful_sets):
        return None
    return _moving(f"Waiting for StatefulSet {name} to be up to date before moving the volume of {pod}")


def _await_others(observed: Workload, pod: str) -> Plan | None:
    """The other replicas must be ready, unless stopping this one makes nothing worse."""
    if restarting := [other for other in repairable_pods(observed) if not restart_blocker(observed, other)]:
        return _moving(f"Waiting for {restarting[0]} to restart before moving the volume of {pod}")
    if not _is_failing(observed, pod) and (obstacle := reload_obstacle(observed, pod.rpartition("-")[0])):
        return _moving(f"Waiting for {obstacle} before moving the volume of {pod}")
    ready = _ready_pods(observed)
    usable = ready if pod in ready else {other.name for other in observed.pods}
    down = next((other for other in _other_pods(observed, pod) if other not in usable), None)
    return None if down is None else _moving(f"Waiting for {down} to be ready before moving the volume of {pod}")


def _other_pods(observed: Workload, pod: str) -> Iterator[str]:
    names = (f"{pod.rpartition('-')[0]}-{ordinal}" for ordinal in range(observed.spec.replicas))
    return (name for name in names if name != pod)


def _ready_pods(observed: Workload) -> set[str]:
    return {pod.name for pod in observed.pods if pod.ready}


def _is_failing(observed: Workload, pod: str) -> bool:
    found = _shard_pod(observed, pod)
    return pod in observed.pods_needing_room or (found is not None and found.failing)


def _shard_pod(observed: Workload, pod: str) -> ServerPod | None:
    return next((found for s in observed.shards for found in s.pods if found.name == pod), None)


def _record(move: ReplicaMove, phase: Phase, why: str, *checks: Action) -> Plan:
    record = replace(move.record, phase=phase, attempt=move.record.attempt + (phase == "Copying"))
    return _moving(why, *checks, calls.RecordMove(move.staging.name, move.staging.resource_version, record.encode()))


def _confirm_stopped(move: ReplicaMove) -> Action:
    return calls.ConfirmUnused(move.record.pvc, stateful_set=move.record.stateful_set)


def _delete_current(observed: Workload, move: ReplicaMove, pvc: ObservedPVC, why: str) -> Plan:
    """The Jobs go first: the pod of one that has not finished would still use the PVC."""
    if observed.move_jobs.jobs or observed.move_jobs.with_pods:
        return _await_no_jobs(observed, why)
    copied = calls.ConfirmClaim(move.staging.name, move.staging.uid, move.record.encode())
    return _moving(why, _confirm_stopped(move), copied, _delete_pvc(observed, pvc))


def _delete_staging(observed: Workload, move: ReplicaMove, why: str, *checks: Action) -> Plan:
    """Its resourceVersion is a precondition, so the phase cannot have changed."""
    delete = () if move.staging.terminating else (*checks, _delete_pvc(observed, move.staging))
    return combine(_delete_jobs(observed), _moving(f"{why}; deleting PVC {move.staging.name}", *delete))


def _delete_pvc(observed: Workload, pvc: ObservedPVC) -> Delete:
    return Delete(PVC.api_version, PVC.kind, observed.meta.namespace, pvc.name, pvc.uid, pvc.resource_version)


def _await_no_jobs(observed: Workload, progress: str) -> Plan:
    stranded = observed.move_jobs.stranded_pod
    return combine(_moving(f"{progress}: {stranded}" if stranded else progress), _delete_jobs(observed))


def _delete_jobs(observed: Workload, *then: Step) -> Plan:
    """Even a finished pod keeps its PVCs from being deleted."""
    namespace = observed.meta.namespace
    jobs = observed.move_jobs.jobs
    deletions = (Delete(JOB.api_version, JOB.kind, namespace, job.state.name, job.uid) for job in jobs)
    return Plan((*(Step(delete, f"Deleting Job {delete.name}", quiet=True) for delete in deletions), *then))


def _moving(message: str, *actions: Action) -> Plan:
    return proceed(MOVING_VOLUMES, message, *actions) if actions else wait(MOVING_VOLUMES, message)
