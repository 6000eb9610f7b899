"""The reconciler of a rehearsal kind, and its writes to the copy."""

from __future__ import annotations

from functools import partial

from common.control.key import Key
from common.control.operator import Reconciler, World, oldest_resource
from common.control.plan import Call, Reason, Refused
from common.features.rehearsal.application import RehearsalApplication
from common.features.rehearsal.observation import CreateCopy, EditCopy, PrepareCopy
from common.features.rehearsal.observe import observe
from common.features.rehearsal.record import CopyProgress, decode_record
from common.features.rehearsal.rules import analyze
from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.errors import Conflict
from common.resources.kind import CustomResource


def rehearsal_reconciler(app: RehearsalApplication) -> Reconciler:
    """Return the reconciler of an application's rehearsal kind."""
    return Reconciler((app.kind,), partial(observe, app), partial(analyze, app), partial(_act, app))


async def _act(app: RehearsalApplication, call: Call, key: Key, world: World, client: Client) -> None:
    if not isinstance(call, CreateCopy | PrepareCopy | EditCopy):
        raise TypeError(f"{key.kind} does not support the call {type(call).__name__}")
    if (rehearsal := world.resource(key)) is None:
        raise Conflict(409, "Gone", f"{key} was deleted")
    record = decode_record(rehearsal.status.get("record", ""))
    resource = app.cluster_kinds[0].resource
    if isinstance(call, CreateCopy):
        await client.create(record.manifest, resource)
        return
    if isinstance(call, PrepareCopy):
        patch = _patch({}, call.uid, await _prepare(app, rehearsal, call.name, world))
    else:
        patch = _patch(record.edit, call.uid, CopyProgress(edited=True))
    await client.merge_patch(resource, key.namespace, call.name, patch)


async def _prepare(app: RehearsalApplication, rehearsal: CustomResource, name: str, world: World) -> CopyProgress:
    namespace = rehearsal.metadata.namespace
    copy = world.resource(Key(app.cluster_kinds[0].key, namespace, name))
    if copy is None or app.prepare is None:
        raise Conflict(409, "Changed", f"The copy {name} is not in the cache")
    original = oldest_resource(world, app.cluster_kinds, namespace, rehearsal.spec.cluster_name)
    if original is None or original[1].metadata.uid != rehearsal.status.get("clusterUID"):
        return CopyProgress(prepared=True, unchecked=("The copy lacks the settings that the deleted original stored",))
    try:
        unchecked = await app.prepare(original[1], copy, world)
    except Refused as refused:
        return CopyProgress(failure=refused.reason)
    if isinstance(unchecked, Reason):
        raise Conflict(409, unchecked.code, unchecked.message)
    return CopyProgress(prepared=True, unchecked=tuple(unchecked))


def _patch(edit: JsonDict, uid: str, progress: CopyProgress) -> JsonDict:
    metadata = edit.get("metadata", {})
    annotations = {**metadata.get("annotations", {}), **progress.annotation()}
    return {**edit, "metadata": {**metadata, "uid": uid, "annotations": annotations}}
