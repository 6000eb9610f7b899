"""Restart the replicas whose writes have failed, one of a shard at a time, once their volumes have room.

A failed write leaves a partial record in the write-ahead log (WAL). At its next start, the server renames that segment
and copies it up to the damage. If the copy does not fit, the rest of the segment is never read again. The repair also
discards everything after the damage, so the restart waits for no maintenance window.
Source: Prometheus, tsdb/wlog, WL.Repair.
"""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import JOB, POD, Apply, BaseResult, Delete, ObservedJob, ObservedPVC, Plan, Step
from common.sdk.backups import job_name
from common.sdk.classes import max_volume_bytes
from common.sdk.control import REQUEUE_WAIT_SECONDS
from common.sdk.operations import PAUSE
from common.sdk.storage import VOLUME_TOO_SMALL
from common.sdk.workload import json_digest
from prom_operator.server.calls import ConfirmReplicas, known_failures
from prom_operator.server.full_disks.objects import room_job
from prom_operator.server.names import BY_KIND
from prom_operator.server.observation import Workload
from prom_operator.server.operations.observation import WAL_REPAIR
from prom_operator.server.volumes.job_observation import VolumeJob
from prom_operator.server.workload.observation import ServerPod, Shard, is_on_delete

MEASUREMENT_VALID_SECONDS = 45.0


def repair_wals(observed: Workload) -> Plan:
    """Measure the free space where a restart or an expansion depends on it, and restart the replicas that have room."""
    steps = list(_run_jobs(observed))
    for shard in observed.shards:
        for pod in sorted(shard.pods, reverse=True):
            name = pod.name
            if name in repairable_pods(observed) and not restart_blocker(observed, name):
                steps += _restart(observed, shard, pod)
                break
    polls = steps or observed.room_jobs.jobs or observed.room_jobs.with_pods
    return Plan(tuple(steps), requeue_after=REQUEUE_WAIT_SECONDS if polls else None)


def repairable_pods(observed: Workload) -> list[str]:
    """Return the pods that have to repair their WAL, and either write again or are down and never will."""
    down = {pod.name for pod in observed.pods if not pod.ready}
    failed = (writes for writes in observed.writes or () if writes.has_failed)
    return [w.pod for w in failed if (w.has_resumed or w.pod in down) and w.pod in observed.pods_needing_room]


def restart_blocker(observed: Workload, pod: str) -> str:
    """Return why a pod that writes again is not restarted now, or an empty string."""
    if blocker := _turn_blocker(observed, pod):
        return blocker
    pvc = observed.pvc_name(pod)
    job = _measurement(observed, pod)
    if job is not None and job.start_error:
        return f"Job {job.name} cannot measure the free space of PVC {pvc}: {job.start_error}"
    if job is None or not job.ended:
        return f"the free space of PVC {pvc} is being measured"
    return "" if job.succeeded else f"PVC {pvc}: {job.result.message or job.result.reason}"


def pods_without_room(observed: Workload) -> list[str]:
    """Return the pods whose volumes a Job has found too full. Writes also fail for reasons that no expansion fixes."""
    jobs = {pod: _measurement(observed, pod) for pod in _measured_pods(observed)}
    return [pod for pod, job in jobs.items() if job is not None and job.result.reason == VOLUME_TOO_SMALL]


def _turn_blocker(observed: Workload, name: str) -> str:
    """Return what prevents the restart, whatever room the volume has."""
    if (blocker := observed.gate.blocker(WAL_REPAIR)) is not None:
        return "spec.paused is set" if blocker == PAUSE else f"{blocker.description} is under way"
    found = _find_pod(observed, name)
    if found is None or found[0].deleting or not found[0].generation_observed:
        return "its StatefulSet is being updated"
    shard, pod = found
    if _pvc(observed, name) is None or shard.name in observed.blocked_stateful_sets:
        return "a PVC is missing or is being deleted"
    if observed.move is not None and observed.move.stops_pod:
        return f"the volume of {observed.move.record.pod} is being moved"
    if pod.outdated and is_on_delete(shard.update_strategy):
        return "it would get a new template, and spec.updateStrategy is OnDelete"
    if _is_exclusive(observed):
        return "no Job can measure the free space of a ReadWriteOncePod volume"
    ready = {other.name for other in shard.pods if other.ready}
    return next((f"{other} is not ready" for other in _other_pods(shard, pod) if other not in ready), "")


def _restart(observed: Workload, shard: Shard, pod: ServerPod) -> Iterator[Step]:
    name = pod.name
    failures = known_failures(writes for writes in observed.writes or () if writes.pod == name)
    others = _other_pods(shard, pod)
    confirm = ConfirmReplicas(failures, others, responding=(*others, name))
    yield Step(confirm, f"Checking that {name} can restart", quiet=True)
    yield Step(
        Delete(POD.api_version, POD.kind, observed.meta.namespace, name, pod.uid),
        f"Restarting pod {name} to repair its write-ahead log: its volume has room again",
    )


def _run_jobs(observed: Workload) -> Iterator[Step]:
    """A result that has expired is deleted, so that its Job runs again."""
    desired = {_job_name(observed, pod): pod for pod in _measured_pods(observed)}
    for job in observed.room_jobs.jobs:
        if job.state.name not in desired or _has_expired(observed, job):
            delete = Delete(JOB.api_version, JOB.kind, observed.meta.namespace, job.state.name, job.uid)
            yield Step(delete, f"Deleting Job {delete.name}", quiet=True)
    for name, pod in desired.items():
        if observed.room_jobs.get(name) is None and name not in observed.room_jobs.with_pods:
            yield Step(Apply(room_job(observed, name, pod)), f"Measuring the free space of {pod}", quiet=True)


def _measured_pods(observed: Workload) -> list[str]:
    full = [writes.pod for writes in observed.writes or () if writes.failing]
    resumed = repairable_pods(observed)
    growing = (pod for pod in (*full, *resumed, *observed.out_of_space) if _may_grow(observed, pod))
    restarting = (pod for pod in resumed if not _turn_blocker(observed, pod))
    return sorted({*growing, *restarting})


def _may_grow(observed: Workload, pod: str) -> bool:
    pvc = _pvc(observed, pod)
    if pvc is None or observed.key.kind not in BY_KIND or _is_exclusive(observed):
        return False
    expandable = pvc.storage_class not in observed.storage_classes.fixed
    max_size = observed.operations.max_size
    return expandable and pvc.may_grow(min(max_size, max_volume_bytes(observed.meta) or max_size)) and not pvc.growing


def _measurement(observed: Workload, pod: str) -> ObservedJob[BaseResult] | None:
    name = _job_name(observed, pod)
    valid = (job.state for job in observed.room_jobs.jobs if not _has_expired(observed, job))
    return next((job for job in valid if job.name == name), None)


def _has_expired(observed: Workload, job: VolumeJob) -> bool:
    return job.state.ended and observed.now - job.ended_at > MEASUREMENT_VALID_SECONDS


def _job_name(observed: Workload, pod: str) -> str:
    """A result holds for one size of the volume, and only until another write fails."""
    pvc = _pvc(observed, pod)
    failures = [w.failures for w in observed.writes or () if w.pod == pod and w.has_resumed]
    return job_name(pod, f"room-{json_digest([pvc and (pvc.uid, pvc.capacity), failures])[:8]}")


def _is_exclusive(observed: Workload) -> bool:
    template = observed.pvc_template
    return template is not None and "ReadWriteOncePod" in (template["spec"].get("accessModes") or ())


def _pvc(observed: Workload, pod: str) -> ObservedPVC | None:
    return next((pvc for pvc in observed.owned_claims if pvc.name == observed.pvc_name(pod)), None)


def _find_pod(observed: Workload, name: str) -> tuple[Shard, ServerPod] | None:
    return next(((s, pod) for s in observed.shards for pod in s.pods if pod.name == name), None)


def _other_pods(shard: Shard, pod: ServerPod) -> tuple[str, ...]:
    """Return the replicas that must be ready while this one restarts. A pod that is down needs none."""
    others = (ordinal for ordinal in range(shard.desired) if ordinal != pod.ordinal)
    return tuple(f"{shard.name}-{ordinal}" for ordinal in others) if pod.ready else ()
