"""Carry out the calls of a plan. Each can be cut off anywhere and made again."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from contextlib import suppress
from typing import Any

from common.control.operator import Key, World
from common.control.plan import Call
from common.kube.annotate import annotate_pod
from common.kube.client import Client
from common.kube.errors import Conflict
from common.kube.objects import Object
from common.kube.resource import CLAIM, CONFIG_MAP, SECRET, STATEFUL_SET, Resource
from common.workload.volumes import ask_for_more
from prom_operator import names
from prom_operator.calls import (
    ConfirmClaims,
    CreateConfiguration,
    DropKeys,
    GrowClaim,
    KeepPods,
    PauseRollout,
    ReadReferences,
    RefreshPods,
    ResumeRollout,
    TellVerdicts,
)
from prom_operator.configuration.references import Reference
from prom_operator.reads import At, Reads, ReferredData
from prom_operator.seen import referred
from prom_operator.servers.inherited import NOTE
from prom_operator.tell import tell


async def act(call: Call, key: Key, world: World, client: Client, reads: Reads) -> None:
    """Carry out one call."""
    match call:
        case ReadReferences(references=references):
            await _read(references, world, client, reads)
        case RefreshPods(pods=pods, told=told):
            note = {names.CONFIGURATION: str(told)}
            await asyncio.gather(*(annotate_pod(client, key.namespace, name, uid, note) for name, uid in pods))
        case GrowClaim(claim=claim, uid=uid, size=size):
            await ask_for_more(client, world.store(CLAIM), key.namespace, claim, uid, size)
        case CreateConfiguration(secret=secret):
            with suppress(Conflict):
                await client.create(secret)
        case TellVerdicts(verdicts=verdicts):
            await asyncio.gather(*(tell(key, who, verdict, client, reads, world.now) for who, verdict in verdicts))
        case KeepPods(stateful_set=name, uid=uid, resource_version=version, note=note, replicas=replicas):
            patch: dict[str, Any] = {"metadata": {"uid": uid, "resourceVersion": version, "annotations": {NOTE: note}}}
            if replicas is not None:
                patch["spec"] = {"replicas": replicas}
            await _patch(STATEFUL_SET, name, patch, key, world, client)
        case DropKeys(kind=kind, name=name, uid=uid, keys=keys):
            resource = SECRET if kind == SECRET.kind else CONFIG_MAP
            dropped = {"metadata": {"uid": uid}, "data": dict.fromkeys(keys)}
            await _patch(resource, name, dropped, key, world, client)
        case ConfirmClaims(claims=claims):
            await _confirm_claims(claims, key, client)
        case PauseRollout(partition=partition, previous=previous):
            await _patch(STATEFUL_SET, call.stateful_set, _rollout(call, partition, str(previous)), key, world, client)
        case ResumeRollout(partition=partition):
            await _patch(STATEFUL_SET, call.stateful_set, _rollout(call, partition, None), key, world, client)
        case _:
            raise TypeError(f"not a call of this operator: {type(call).__name__}")


async def _confirm_claims(claims: tuple[str, ...], key: Key, client: Client) -> None:
    for live in await asyncio.gather(*(client.get_as(CLAIM, key.namespace, name, Object) for name in claims)):
        if live is not None and live.metadata.deletion_timestamp is not None:
            raise Conflict(409, "Changed", f"PVC {live.metadata.name} is being deleted, so its pod is not restarted")


def _rollout(call: PauseRollout | ResumeRollout, partition: int | None, annotation: str | None) -> dict[str, Any]:
    annotations = {names.PAUSED_ROLLOUT: annotation}
    patch: dict[str, Any] = {
        "metadata": {"uid": call.uid, "resourceVersion": call.resource_version, "annotations": annotations}
    }
    if partition is not None:
        patch["spec"] = {"updateStrategy": {"rollingUpdate": {"partition": partition}}}
    return patch


async def _patch(resource: Resource, name: str, patch: Any, key: Key, world: World, client: Client) -> None:
    """A merge patch, whose answer is known at once: the next look rests on it."""
    answer = await client.merge_patch(resource, key.namespace, name, patch)
    store = world.store(resource)
    if store.decode is not None:
        store.put(store.decode(answer))


async def _read(references: tuple[Reference, ...], world: World, client: Client, reads: Reads) -> None:
    by_object: dict[At, list[Reference]] = defaultdict(list)
    for reference in references:
        by_object[reference.source, reference.namespace, reference.name].append(reference)
    await asyncio.gather(*(_read_one(at, wanted, world, client, reads) for at, wanted in by_object.items()))


async def _read_one(at: At, references: list[Reference], world: World, client: Client, reads: Reads) -> None:
    source, namespace, name = at
    resource, seen = SECRET if source == "Secret" else CONFIG_MAP, referred(source, namespace, name, world)
    reads.keep(references, await client.get_as(resource, namespace, name, ReferredData), seen)
