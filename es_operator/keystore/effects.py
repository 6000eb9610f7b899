"""Writing the keystore's Secret. It can be cut off anywhere and done again."""

from __future__ import annotations

import asyncio
import base64
from collections.abc import Mapping
from typing import Any

import msgspec

from common.control.operator import Key, World
from common.kube.client import Client
from common.kube.errors import Conflict, NotFound
from common.kube.resource import POD, SECRET
from common.kube.secrets import Secret, read_secret
from common.resources.kind import CustomResource
from common.workload import names
from common.workload.owner import owner_reference
from es_operator.distribution import DISTRIBUTIONS
from es_operator.keystore import notes
from es_operator.keystore.calls import KeepKeys
from es_operator.keystore.credentials import FIELDS, client_name, credentials_of, entries
from es_operator.keystore.file import SEED, file_of, keystore, new_seed
from es_operator.keystore.notes import KeystoreSeen, Origin
from es_operator.keystore.secure_settings import secure_settings
from es_operator.layout import APPLICATION, OPERATOR, labels_of, layout_of

ENTRIES = "entries.json"
"""In the Secret beside the keystores: what they hold, to be able to write them anew."""
WATCH_SECONDS = 1.0
"""For the kubelet to hear of a changed Secret. Only then does it help to have it look at a pod."""


async def keep_keys(call: KeepKeys, key: Key, resource: CustomResource, world: World, client: Client) -> None:
    """Write the keystore anew where keys or formats are missing; of a cluster that may have changed meanwhile."""
    layout = layout_of(key, resource, resource.hub)
    before = await read_secret(client, key.namespace, layout.keystore)
    if before is not None and (owner := before.metadata.controller) is not None and owner.uid != resource.metadata.uid:
        raise Conflict(409, "Changed", f"the Secret {layout.keystore} is of an earlier cluster, which is about to go")
    known = notes.read(before.metadata.annotations) if before is not None else KeystoreSeen()
    held = _held(before)
    needed = () if call.remove_s3_keys else {*known.origins, *call.secrets}
    sources = {name: await read_secret(client, key.namespace, name) for name in needed}
    origins, wanted = _wanted(held, known, sources)
    given = [await _must_read(client, key.namespace, name) for name in resource.hub.secure_settings]
    own, settings = secure_settings(given, held[SEED])
    wish = KeystoreSeen(formats=known.formats | set(call.formats), origins=origins, settings=settings)
    same = wanted == held and settings.digest == known.settings.digest
    data: dict[str, bytes] = dict(before.data) if before is not None and same else {}
    program = DISTRIBUTIONS[resource.hub.distribution].program
    for form in wish.formats:
        file = file_of(form)
        data[file] = data.get(file, b"") or await asyncio.to_thread(keystore, {**own, **wanted}, form, program)
    data[ENTRIES] = msgspec.json.encode(wanted)
    manifest: dict[str, Any] = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {
            "name": layout.keystore,
            "namespace": key.namespace,
            "labels": labels_of(key, layout),
            "annotations": notes.written(wish),
            "ownerReferences": [owner_reference(resource.kind.resource, resource.metadata)],
        },
        "data": {name: base64.b64encode(value).decode() for name, value in sorted(data.items())},
    }
    await _write(manifest, before, world, client)
    if before is not None and not same:
        await asyncio.sleep(WATCH_SECONDS)
        await _have_kubelets_look(key, world, client, str(sorted(o.client for o in origins.values())))


async def _must_read(client: Client, namespace: str, name: str) -> Secret:
    """A Secret that was deleted by mistake takes no setting out of the keystore."""
    found = await read_secret(client, namespace, name)
    if found is None:
        raise Conflict(409, "Changed", f"the Secret {name} of spec.secureSettings is gone")
    return found


def _held(before: Secret | None) -> dict[str, str]:
    if before is not None and ENTRIES in before.data:
        return msgspec.json.decode(before.data[ENTRIES], type=dict[str, str])
    return {SEED: new_seed()}


def _wanted(
    held: Mapping[str, str], known: KeystoreSeen, sources: Mapping[str, Secret | None]
) -> tuple[dict[str, Origin], dict[str, str]]:
    """Where the entries come from, and all entries: those of each Secret, and of its keys from before."""
    origins: dict[str, Origin] = {}
    wanted = {SEED: held[SEED]}
    for name, secret in sorted(sources.items()):
        if secret is None:
            continue
        before, found = known.origins.get(name), credentials_of(secret.data)
        version = secret.metadata.resource_version
        if not found:
            needed = " and ".join(list(FIELDS)[:2])
            complaint = f"the Secret {name} holds neither {needed} nor an AWS file credentials with a default profile"
            origins[name] = Origin(version=version, complaint=complaint)
            continue
        client = client_name(name, found, held[SEED])
        former = "" if before is None else before.former if before.client == client else before.client
        origins[name] = Origin(version=version, client=client, former=former)
        wanted |= entries(client, found)
        if former:
            wanted |= {entry: value for entry, value in held.items() if entry.startswith(f"s3.client.{former}.")}
    return origins, wanted


async def _write(manifest: dict[str, Any], before: Secret | None, world: World, client: Client) -> None:
    if before is None:
        answer = await client.create(manifest)
    else:
        manifest["metadata"]["resourceVersion"] = before.metadata.resource_version
        answer = await client.apply(manifest, OPERATOR)
    store = world.store(SECRET)
    if store.decode is not None:
        store.put(store.decode(answer))


async def _have_kubelets_look(key: Key, world: World, client: Client, told: str) -> None:
    """A kubelet looks at mounted Secrets once a minute, and at once when the pod changed."""
    pods = [p.metadata for p in world.owned(key, POD) if p.metadata.labels.get(names.APPLICATION) == APPLICATION]

    async def annotate(name: str, uid: str) -> None:
        patch = {"metadata": {"uid": uid, "annotations": {notes.ANNOTATION: told}}}
        try:
            await client.merge_patch(POD, key.namespace, name, patch)
        except (NotFound, Conflict):
            return

    await asyncio.gather(*(annotate(p.name, p.uid) for p in pods))
