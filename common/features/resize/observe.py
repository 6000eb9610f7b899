"""Reads what a resize is decided on. It makes no request while every pod has the newest revision."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from common.control.operator import World
from common.features.resize import sizes
from common.features.resize.application import ResizeApplication
from common.features.resize.decision import decide
from common.features.resize.namespace import Admission
from common.features.resize.observation import RECORD, RESIZED, Candidate, Resizes, WholeObject
from common.json_types import JsonDict, JsonMapping
from common.kube.errors import Forbidden
from common.kube.lookup import Lookup
from common.kube.objects import Pod, StatefulSet
from common.kube.resource import LIMIT_RANGE, POD, RESOURCE_QUOTA, Resource
from common.kube.revisions import read_revisions
from common.workload.payload import decode_spec

MemoryReader = Callable[[str], Awaitable[int]]
"""Returns the bytes that the application uses in a pod, or 0 if it does not say."""


class Workloads(NamedTuple):
    """The objects of one cluster. They must be the same from which the application finds its outdated pods."""

    stateful_sets: Sequence[StatefulSet]
    pods: Sequence[Pod]
    current: Collection[str] = ()
    """The pods that the application counts as up to date, whatever their revision."""


async def observe_resizes(
    app: ResizeApplication,
    workloads: Workloads,
    world: World,
    used_memory: MemoryReader,
    edited: Mapping[str, JsonMapping] | None = None,
) -> Resizes:
    """Return the verdict on each pod. `edited` has the templates that an edit is about to apply, by StatefulSet."""
    pods = [pod for pod in workloads.pods if pod.metadata.deletion_timestamp is None]
    resizes = Resizes(resized=tuple(pod.metadata.name for pod in pods if RESIZED in pod.metadata.annotations))
    if (lookup := world.lookup) is None:
        return resizes
    pods = [pod for pod in pods if pod.metadata.name not in workloads.current or RECORD in pod.metadata.annotations]
    candidates: list[Candidate] = []
    for found in workloads.stateful_sets:
        name = found.metadata.name
        own = (pod for pod in pods if pod.revision and pod.metadata.name.rpartition("-")[0] == name)
        candidates += await _candidates(found, own, (edited or {}).get(name), lookup)
    if not candidates:
        return resizes
    candidates = await asyncio.gather(*(_completed(candidate, world, used_memory) for candidate in candidates))
    admission = await _admission(candidates, pods[0].metadata.namespace, lookup, is_preview=world.enqueue is None)
    return replace(resizes, verdicts=decide(app, candidates, admission, world.now))


async def _candidates(
    found: StatefulSet, pods: Iterable[Pod], edited: JsonMapping | None, lookup: Lookup
) -> list[Candidate]:
    deployed = found.status.update_revision if found.status.observed_generation >= found.metadata.generation else ""
    revision = deployed if edited is None else "edited"
    stale = [pod for pod in pods if pod.revision != revision or RECORD in pod.metadata.annotations]
    if not stale:
        return []
    templates = await read_revisions(lookup, found.metadata.namespace, {pod.revision for pod in stale} - {deployed})
    spec = decode_spec(found, JsonDict)
    templates[deployed] = spec["template"]
    new = edited or spec["template"]
    unchanged = {name for name, old in templates.items() if not sizes.changes_between(old, new)}
    stale = [pod for pod in stale if pod.revision not in unchanged or RECORD in pod.metadata.annotations]
    if not stale:
        return []
    selector = ",".join(map("=".join, spec["selector"]["matchLabels"].items()))
    listed = await lookup.live_list(POD, found.metadata.namespace, WholeObject, selector)  # the cache omits resources
    live = {pod.metadata.uid: pod for pod in listed}
    candidates = []
    for pod in stale:
        if (whole := live.get(pod.metadata.uid)) is None:
            continue
        # With the cached version, a call fails if the pod no longer has the revision that it was compared by.
        metadata = replace(whole.metadata, resource_version=pod.metadata.resource_version)
        payload = {"spec": whole.spec, "status": whole.status}
        old = templates.get(pod.revision)
        candidate = Candidate(metadata=metadata, pod=payload, old=old, new=new, revision=revision)
        if candidate.changes or RECORD in pod.metadata.annotations:
            candidates.append(candidate)
    return candidates


async def _completed(candidate: Candidate, world: World, used_memory: MemoryReader) -> Candidate:
    used = await used_memory(candidate.name) if candidate.lowered_memory and not world.offline else 0
    refusal = world.resize_refusals.get((candidate.metadata.uid, candidate.revision), "")
    return replace(candidate, used_memory=used, refusal=refusal)


async def _admission(
    candidates: Sequence[Candidate], namespace: str, lookup: Lookup, *, is_preview: bool
) -> Admission | None:
    """Each resize and restart changes what is used of a quota, so nothing is cached."""

    async def read(kind: Resource) -> list[WholeObject]:
        listed = await lookup.live_list(kind, namespace, WholeObject)
        if not is_preview:
            return listed
        # Under `triad plan`, only a read by name shows what the same manifests change.
        return [await lookup.live(kind, namespace, one.metadata.name, WholeObject) or one for one in listed]

    try:
        return Admission(candidates, await read(RESOURCE_QUOTA), await read(LIMIT_RANGE))
    except Forbidden:
        return None
