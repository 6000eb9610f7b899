"""Executes the calls of a resize. The record is written first, so an interrupted call is continued or taken back."""

from __future__ import annotations

import msgspec
from msgspec.structs import replace

from common.control.operator import World
from common.control.plan import Tolerated
from common.features.resize.decision import MAX_MESSAGE_LENGTH
from common.features.resize.observation import (
    RECORD,
    FinishResize,
    Record,
    RecordMemoryUse,
    RequestResize,
    ResizeCall,
    WithdrawResize,
)
from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict, Forbidden, Invalid, NotFound
from common.kube.resource import POD
from common.kube.revisions import REVISION_LABEL


async def act_on_resize(call: ResizeCall, namespace: str, world: World, client: Client) -> None:
    """Execute a call. Its failure keeps no other step from running."""
    try:
        await _execute(call, namespace, world, client)
    except NotFound, Conflict:
        return  # the pod's watch event causes another reconcile
    except (Forbidden, Invalid) as error:
        existing = {pod.metadata.uid for pod in world.store(POD).all()}
        world.resize_refusals = {key: text for key, text in world.resize_refusals.items() if key[0] in existing}
        world.resize_refusals[call.uid, call.revision] = _refusal(error)
    except ApiError as error:
        raise Tolerated from error


async def _execute(call: ResizeCall, namespace: str, world: World, client: Client) -> None:
    async def patch_metadata(**metadata: object) -> None:
        patch = {"metadata": {"uid": call.uid, **metadata}}
        world.remember(POD, await client.merge_patch(POD, namespace, call.pod, patch))

    version = call.resource_version
    match call:
        case FinishResize():
            annotations = {**call.annotations, RECORD: None}
            await patch_metadata(
                resourceVersion=version, labels={REVISION_LABEL: call.revision}, annotations=annotations
            )
        case RecordMemoryUse():
            await patch_metadata(resourceVersion=version, annotations=_encoded(call.record))
        case RequestResize():
            await patch_metadata(resourceVersion=version, annotations=_encoded(call.record))
            refusal = await _send(call, namespace, client)
            await patch_metadata(
                annotations=_encoded(replace(call.record, since=world.now, sent=True, failure=refusal))
            )
        case WithdrawResize():
            await patch_metadata(resourceVersion=version, annotations=_encoded(call.record))
            await _send(call, namespace, client)  # if this is refused, the request ends with the pod
            await patch_metadata(annotations=_encoded(replace(call.record, sent=False)))


async def _send(call: RequestResize | WithdrawResize, namespace: str, client: Client) -> str:
    """Return why the API server refused the new spec; empty if it did not."""
    if not call.spec:
        return ""
    try:
        await client.resize_pod(namespace, call.pod, {"metadata": {"uid": call.uid}, "spec": call.spec})
    except (Forbidden, Invalid, NotFound) as error:
        return _refusal(error)
    return ""


def _refusal(error: ApiError) -> str:
    return f"the API server refused the resize: {error.message[:MAX_MESSAGE_LENGTH]}"


def _encoded(record: Record) -> JsonDict:
    return {RECORD: msgspec.json.encode(record).decode()}
