"""Finds the pods of a resource's StatefulSets and Jobs that are being deleted, and may still run."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator

from common.control.key import Key, owner_key
from common.control.managed import is_managed
from common.control.operator import World
from common.control.stranded.pods import stranded_at
from common.control.stranded.rules import TerminatingPod
from common.kube.objects import Job, Pod
from common.kube.resource import JOB, POD, STATEFUL_SET
from common.resources.kind import CustomResource


def observe_terminating_pods(key: Key, resource: CustomResource, world: World) -> Iterator[TerminatingPod]:
    """Yield them. The pod of a Job can have the labels of another resource, so finding it takes a scan."""
    if POD not in world.stores:
        return
    for job in _jobs(key, resource, world):
        meta = job.metadata
        if job.end is None and (job.status.terminating or meta.deletion_timestamp):
            pods = _terminating(world.store(POD))
            own = [pod for pod in pods if any(owner.uid == meta.uid for owner in pod.metadata.owner_references)]
            if own:
                yield TerminatingPod(min(own, key=stranded_at), job, is_managed(key, meta, world))
    for pod in _terminating(world.owned(key, POD)):
        if any(owner.kind == STATEFUL_SET.kind for owner in pod.metadata.owner_references):
            yield TerminatingPod(pod)


def _jobs(key: Key, resource: CustomResource, world: World) -> list[Job]:
    """The Job of a snapshot or restore can have the labels of its cluster, which may not exist yet."""
    if resource.kind.one_shot is None or JOB not in world.stores:
        return world.owned(key, JOB)
    uid = resource.metadata.uid
    jobs = (job for job in world.store(JOB) if job.end is None)
    return [job for job in jobs if owner_key(job) == key or any(o.uid == uid for o in job.metadata.owner_references)]


def _terminating(pods: Iterable[Pod]) -> Iterator[Pod]:
    return (pod for pod in pods if stranded_at(pod) < math.inf)
