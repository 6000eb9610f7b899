"""Protects and recreates the objects that a cluster shares with a Helm release."""

from __future__ import annotations

import asyncio
from contextlib import suppress

from common.sdk import POD, SECRET, SERVICE, ApiError, Conflict, JsonDict, Key, World
from common.sdk import Client as Kubernetes
from common.sdk.control import Tolerated, require_resource
from common.sdk.helm import Copies, copy_of, decode_copies, encode_copies, without_addresses
from common.sdk.kube import Invalid, NotFound, read_secret, write_secret
from common.sdk.workload import encode_data, owner_reference, secret_object
from es_operator.cluster.observe_cache import observe_cached
from es_operator.takeover import helm_observation as calls
from es_operator.takeover.observe_helm import RESOURCES, copies_secret
from es_operator.workload.metadata import metadata
from es_operator.workload.names import OPERATOR

ADDRESS_RELEASE_SECONDS = 2.0  # the API server frees the addresses of a Service only after it has deleted it


async def act_on_release(kubernetes: Kubernetes, key: Key, world: World, call: calls.HelmCall) -> None:
    """Execute one call. These precede all other steps, so a failure is reported and blocks none of them."""
    try:
        match call:
            case calls.AddPodOwner():
                for name in call.pods:
                    await _own_pod(kubernetes, key, world, name)
            case calls.LabelReleaseObject():
                meta = {"uid": call.uid, "labels": dict(call.labels), "annotations": dict(call.annotations)}
                await kubernetes.merge_patch(RESOURCES[call.kind], key.namespace, call.name, {"metadata": meta})
            case calls.ResetSelector():
                patch = {"metadata": {"uid": call.uid}, "spec": {"selector": dict(call.selector)}}
                await kubernetes.merge_patch(SERVICE, key.namespace, call.service, patch)
            case calls.RecreateReleaseObject():
                await _recreate(kubernetes, key, call)
            case _:
                await _write_copies(kubernetes, key, world, call)
    except Conflict, NotFound:
        return  # the next reconcile observes the change
    except ApiError as error:
        raise Tolerated from error


async def _own_pod(kubernetes: Kubernetes, key: Key, world: World, name: str) -> None:
    """The garbage collector keeps a pod while any of its owners exists."""
    if (pod := await kubernetes.get_as(POD, key.namespace, name, JsonDict)) is None:
        return
    resource = require_resource(key, world)
    owner = {**owner_reference(resource.kind.resource, resource.metadata), "controller": False}
    others = [other for other in pod["metadata"].get("ownerReferences", ()) if other["uid"] != owner["uid"]]
    meta = {"resourceVersion": pod["metadata"]["resourceVersion"], "ownerReferences": [*others, owner]}
    world.remember(POD, await kubernetes.merge_patch(POD, key.namespace, name, {"metadata": meta}))


async def _write_copies(
    kubernetes: Kubernetes, key: Key, world: World, call: calls.CopyReleaseObjects | calls.DeleteReleaseCopies
) -> None:
    secret = await read_secret(kubernetes, key.namespace, copies_secret(key))
    before = decode_copies(secret.data if secret is not None else {})
    if isinstance(call, calls.DeleteReleaseCopies):
        copies = Copies({}, before.recorded)
    else:
        copies = Copies(dict(before.objects), before.recorded.union(call.recorded))
        for kind, name in call.objects:
            if (live := await kubernetes.get_as(RESOURCES[kind], key.namespace, name, JsonDict)) is not None:
                copies.objects[f"{kind}/{name}"] = copy_of(live)
    observed = observe_cached(key, require_resource(key, world), world)
    manifest = secret_object(metadata(observed, copies_secret(key)), encode_data(encode_copies(copies)))
    world.remember(SECRET, await write_secret(kubernetes, manifest, OPERATOR, secret))


async def _recreate(kubernetes: Kubernetes, key: Key, call: calls.RecreateReleaseObject) -> None:
    """The call, and not the stored copy, decides the kind, the namespace and the name."""
    secret = await read_secret(kubernetes, key.namespace, copies_secret(key))
    copy = decode_copies(secret.data if secret is not None else {}).objects.get(f"{call.kind}/{call.name}")
    if copy is None:
        return
    manifest = {**copy, "metadata": {**copy["metadata"], "namespace": key.namespace, "name": call.name}}
    if call.kind == SERVICE.kind:
        await _create_service(kubernetes, manifest)
    else:
        await kubernetes.create(manifest, RESOURCES[call.kind])


async def _create_service(kubernetes: Kubernetes, manifest: JsonDict) -> None:
    """If another Service has taken the address, clients at least keep the name, and the error is reported."""
    with suppress(Invalid):
        await kubernetes.create(manifest, SERVICE)
        return
    await asyncio.sleep(ADDRESS_RELEASE_SECONDS)
    try:
        await kubernetes.create(manifest, SERVICE)
    except Invalid:
        await kubernetes.create(without_addresses(manifest), SERVICE)
        raise
