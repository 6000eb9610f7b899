"""From the caches to what is seen of restores. Reads only."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import msgspec

from common.control.condition import epoch
from common.control.create import MADE_BY
from common.control.job_pods import complaint, jobs_of, last_words
from common.control.one_shot import may_run
from common.control.operator import Key, World
from common.control.snapshots.drills import DrillSeen, DrillsSeen
from common.control.snapshots.look import cron_jobs_of
from common.control.snapshots.seen import SCHEDULE
from common.kube.compare import HASH
from common.kube.objects import Body, Job, Pod, StatefulSet
from common.kube.resource import CONFIG_MAP
from common.resources.kind import CustomResource
from common.snapshot.spec import Destination, SnapshotSchedule
from common.workload.image import operators_image
from etcd_operator import record as records
from etcd_operator.api import v1_restore, v1_snapshot, v1beta2_restore
from etcd_operator.api.hub import spec_of
from etcd_operator.care import complaints
from etcd_operator.clusters import cluster_named
from etcd_operator.consult import Consultation
from etcd_operator.restore.asked import id_of, source_of, wish_of
from etcd_operator.restore.jobs import APPLICATION, ID, MEMBER, PART
from etcd_operator.restore.outcome import Outcome, read
from etcd_operator.restore.progress import Finished
from etcd_operator.restore.repeats import earlier_run
from etcd_operator.restore.seen import RestoreSeen, RunSeen, Source, Survivor, Wish
from etcd_operator.restore.v1beta2 import source_of_backup
from etcd_operator.snapshots.of_cluster import default_destination

KINDS = (v1_restore.KIND, v1beta2_restore.KIND)


def restores_of(
    key: Key,
    resource: CustomResource,
    world: World,
    schedules: Sequence[SnapshotSchedule],
    stateful_set: StatefulSet | None,
    said: Consultation,
    stuck_pods: int = 0,
) -> RestoreSeen:
    """All that is known of the restores of one cluster."""
    taken, runs = taken_in(world, key.namespace, schedules), runs_of(key, world)
    return RestoreSeen(
        wishes=tuple(wishes_for(key, resource, world, schedules, taken)),
        runs=runs,
        survivors=tuple(
            Survivor(
                pod=pod,
                id=a.member_id,
                raft_index=a.raft_index,
                revision=a.revision,
                voters=frozenset(m.id for m in said.own_lists.get(pod, ()) if not m.learner),
            )
            for pod, a in said.answers.items()
            if not a.learner
        ),
        image=operators_image(),
        registry=world.registry,
        stopped=_stopped(stateful_set, stuck_pods),
        taken=taken,
        drills=DrillsSeen(
            cron_jobs=cron_jobs_of(key, world, APPLICATION),
            ended=tuple(drill_of(run) for run in runs if run.part == "drill" and run.ended),
            told=resource.status.get("drill"),
        ),
    )


def wishes_for(
    cluster: Key,
    owner: CustomResource,
    world: World,
    schedules: Sequence[SnapshotSchedule],
    taken: Mapping[str, tuple[Destination, str]],
) -> list[Wish]:
    """EtcdRestores of a cluster that may still run, oldest first; not the one that made it by its template."""
    asked = [
        resource
        for kind in KINDS
        for resource in world.custom[kind.key].of(cluster.namespace)
        if resource.spec is not None
        and cluster_of(resource) == cluster.name
        and not is_over(resource)
        and may_run(resource, world)
        and resource.metadata.uid != owner.metadata.annotations.get(MADE_BY)
    ]
    asked.sort(key=lambda r: (r.metadata.creation_timestamp, r.metadata.uid))
    wishes = ((r, wish_for(r, schedules, taken)) for r in asked)
    return [wish for r, wish in wishes if repeated_by(r, wish, world) is None]


def repeated_by(resource: CustomResource, wish: Wish, world: World) -> Finished | None:
    """The restore of release 0.1.0 that a resource would repeat, if any."""
    namespace = resource.metadata.namespace
    progress = record_in(world.store(CONFIG_MAP).get(namespace, f"{cluster_of(resource)}-members")).recovery
    if not progress.finished:
        return None
    existing = {id_of(other.metadata.uid) for kind in KINDS for other in world.custom[kind.key].of(namespace)}
    return earlier_run(resource, wish.source, progress, existing)


def record_in(members: Body | None) -> records.Record:
    """What a cluster's ConfigMap records; an empty record if there is none."""
    if members is None or isinstance(members.data, msgspec.UnsetType):
        return records.Record(())
    return records.read(msgspec.json.decode(members.data, type=dict[str, str]))


def cluster_of(resource: CustomResource) -> str:
    """Name of the cluster that an EtcdRestore is for."""
    if resource.kind is v1_restore.KIND:
        return str(resource.spec.cluster_name)
    reference = resource.spec.etcd_cluster
    return str(reference.name or "") if reference is not None else ""


def is_over(resource: CustomResource) -> bool:
    """It came to its end, well or not; maybe years ago."""
    return resource.status.get("phase") in {"Succeeded", "Failed"} or of_before(resource.status) is not None


def of_before(status: Mapping[str, Any]) -> dict[str, Any] | None:
    """What coreos/etcd-operator said of one that it carried out, in our words; None where it is not over, or is ours.

    Done once more it would put an old snapshot in the place of today's data.
    """
    succeeded, reason = bool(status.get("succeeded")), str(status.get("reason") or status.get("Reason") or "")
    if "phase" in status or not (succeeded or reason):
        return None
    return {**status, "phase": "Succeeded" if succeeded else "Failed", "message": reason}


def wish_for(
    resource: CustomResource, schedules: Sequence[SnapshotSchedule], taken: Mapping[str, tuple[Destination, str]]
) -> Wish:
    """What an EtcdRestore asks for."""
    meta = resource.metadata
    source: Source | str
    if resource.kind is v1_restore.KIND:
        prefix = f"{meta.namespace}/{resource.spec.cluster_name}"
        source = source_of(resource.spec.source, prefix, schedules, taken)
    else:
        source = source_of_backup(resource.spec)
    return wish_of(id_of(meta.uid), f"EtcdRestore {meta.name}", source, meta.name)


def taken_in(
    world: World, namespace: str, schedules: Sequence[SnapshotSchedule] = ()
) -> dict[str, tuple[Destination, str]]:
    """EtcdSnapshots of a namespace that are there to be restored.

    One without a destination went to where its cluster's first schedule puts its own. `schedules` are those of the
    cluster that is restored, for when the other is gone.
    """
    found = {}
    for resource in world.custom[v1_snapshot.KIND.key].of(namespace):
        status, meta = resource.status, resource.metadata
        if status.get("phase") == "Succeeded" and resource.spec is not None:
            destination = resource.spec.destination or default_destination(
                _schedules_of(world, meta.namespace, resource.spec.cluster_name) or schedules
            )
            if destination is not None and status.get("key"):
                found[meta.name] = (destination, str(status["key"]))
    return found


def _schedules_of(world: World, namespace: str, cluster: str) -> Sequence[SnapshotSchedule]:
    found = cluster_named(world, namespace, cluster)
    spec = None if found is None else spec_of(found[1])
    return () if spec is None else spec.snapshots


def runs_of(key: Key, world: World) -> tuple[RunSeen, ...]:
    """The Jobs."""
    return tuple(_run(job, pods, world.now) for job, pods in jobs_of(key, world, APPLICATION))


def _run(job: Job, pods: Sequence[Pod], now: float) -> RunSeen:
    labels, end, outcome = job.metadata.labels, job.end, last_words(pods, read) or Outcome()
    ending = job.metadata.deletion_timestamp is not None
    succeeded = end is not None and end.type == "Complete"
    if end is not None and not succeeded and not outcome.reason:
        outcome = Outcome(reason=end.reason, message=end.message)
    own = (pod for pod in pods if any(owner.uid == job.metadata.uid for owner in pod.metadata.owner_references))
    stuck = next((complaints.complaint(pod, now) for pod in own if complaints.is_overdue(pod, now)), "")
    return RunSeen(
        name=job.metadata.name,
        uid=job.metadata.uid,
        applied=job.metadata.annotations.get(HASH, ""),
        id=labels.get(ID, ""),
        part=labels.get(PART, ""),
        pod=labels.get(MEMBER, ""),
        schedule=labels.get(SCHEDULE, ""),
        ended_at=epoch(job.status.completion_time or end.last_transition_time) if end is not None else 0.0,
        ended=end is not None,
        ending=ending,
        stranded=bool(stuck),
        succeeded=succeeded,
        outcome=outcome,
        complaint="" if end is not None else stuck or ("its pod has yet to end" if ending else complaint(pods)),
    )


def drill_of(run: RunSeen) -> DrillSeen:
    """What a drill that has ended found."""
    chosen = run.outcome.chosen
    return DrillSeen(
        name=run.name,
        ended=run.ended_at,
        succeeded=run.succeeded,
        key=chosen.key if chosen is not None else "",
        reason=run.outcome.reason,
        message=run.why,
    )


def _stopped(found: StatefulSet | None, stuck_pods: int) -> bool:
    """Its controller says so, of what is asked for now: not a cache that has yet to hear of pods."""
    if found is None:
        return True
    status = found.status
    current = status.observed_generation >= found.metadata.generation
    return current and found.replicas == 0 and status.replicas <= stuck_pods
