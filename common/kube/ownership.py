"""Writes an object only if it is new, is triad's, or was made by the operator that triad replaces."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from common.keys import label_keys
from common.kube.client import Client
from common.kube.compare import APPLIED_HASH, PREEXISTING, Manifest
from common.kube.errors import Conflict, NameTaken
from common.kube.objects import Object, ObjectMeta, Secret
from common.kube.resource import Resource, resource_of
from common.kube.unstructured import OWNER_NAMESPACE

_MANAGED_BY = "app.kubernetes.io/managed-by"
_INSTANCE = "app.kubernetes.io/instance"
_KIND = label_keys.KIND

OWN_API_GROUP = "data.triad.dev/"
_PREDECESSOR_MARKS = {
    "monitoring.coreos.com": (
        (_MANAGED_BY, "prometheus-operator"), ("managed-by", "prometheus-operator"), ("operated-prometheus", "true"),
        ("operated-alertmanager", "true"), ("operated-thanos-ruler", "true"),
    ),
    "etcd.database.coreos.com": (("etcd_cluster", "{name}"),),
    "etcd.coreos.com": (("etcd_cluster", "{name}"),),
    "enterprises.upmc.com": (
        ("component", "elasticsearch-{name}"), ("clusterName", "{name}"), ("role", "kibana"), ("role", "cerebro"),
        ("metadata.name", "{name}-cerebro"),  # its ConfigMap has no labels
    ),
}  # fmt: skip
"""By a resource's API group, the labels or annotations of which its original operator put one on each object."""

_NO_OBJECT_VERSION = "1"
"""etcd starts at revision 1, so no stored object has this resourceVersion."""


async def create_only(
    client: Client, manifest: Manifest, field_manager: str, resource: Resource | None = None
) -> bytes:
    """Create an object with a server-side apply. Raises Conflict if it exists.

    The API server compares the resourceVersion only with that of an existing object. A POST would be atomic too, but
    it records its fields under another manager, so that no later apply could remove them.
    Source: kubernetes/apiserver, Store.Update.
    """
    return await client.apply(
        _with_metadata(manifest, resourceVersion=_NO_OBJECT_VERSION), field_manager, resource=resource
    )


async def create_owned(client: Client, manifest: Manifest) -> bytes:
    """Create an object that must not be overwritten, such as a CA. Raises NameTaken, or Conflict if it is triad's."""
    try:
        return await client.create(manifest)
    except Conflict:
        if (found := await _read(client, manifest)) is not None:
            require_owned(manifest, found.metadata)
        raise


async def write_owned(client: Client, manifest: Manifest, field_manager: str, live: ObjectMeta | None) -> bytes:
    """Create or apply an object, given its last known metadata.

    Raises NameTaken if it belongs to something else, and Conflict if it was deleted or replaced meanwhile.
    """
    kind = manifest["kind"]
    meta = manifest["metadata"]
    if live is None:
        try:
            return await create_only(client, manifest, field_manager)
        except Conflict:
            found = await _read(client, manifest)
            if found is None:
                raise
        live = found.metadata
        if live.controller is not None and not _has_same_owner(manifest, live):
            raise _name_taken(kind, live)  # the watches would have reported a leftover of this operator
    elif not _may_write(manifest, live):  # the cache may be stale, or hold only the object's identity
        found = await _read(client, manifest)
        if found is None or found.metadata.uid != live.uid:
            raise Conflict(409, "Changed", f"{kind} {meta['name']} was deleted or replaced")
        live = found.metadata
    require_owned(manifest, live)
    desired = _with_metadata(manifest, uid=live.uid)
    if PREEXISTING in live.annotations:
        desired["metadata"].pop("ownerReferences", None)
    return await client.apply(desired, field_manager)


async def write_secret(client: Client, manifest: Manifest, field_manager: str, read: Secret | None) -> bytes:
    """Create a Secret that did not exist, or write over the version that was read. Raises Conflict otherwise."""
    if read is None:
        return await create_owned(client, manifest)
    guarded = _with_metadata(manifest, resourceVersion=read.metadata.resource_version)
    return await write_owned(client, guarded, field_manager, read.metadata)


def require_owned(manifest: Manifest, found: ObjectMeta) -> None:
    """Raise NameTaken unless the manifest may be written over an existing object."""
    if not _may_write(manifest, found):
        raise _name_taken(manifest["kind"], found)


def may_delete(found: ObjectMeta) -> bool:
    """Whether an object with a resource's labels was created for it. Users and tools copy labels to their own."""
    groups = (OWN_API_GROUP, *(f"{group}/" for group in _PREDECESSOR_MARKS))
    owned = any(owner.api_version.startswith(groups) for owner in found.owner_references)
    return PREEXISTING not in found.annotations and (APPLIED_HASH in found.annotations or owned)


def identifying_labels(api_version: str) -> set[str]:
    """Return the keys of the labels that mark the objects of a resource as the work of triad or its predecessor."""
    return {_KIND, *(key for key, _ in _marks(api_version))}


async def _read(client: Client, manifest: Manifest) -> Object | None:
    meta = manifest["metadata"]
    return await client.get_as(resource_of(manifest), meta.get("namespace"), meta["name"], Object)


def _may_write(manifest: Manifest, found: ObjectMeta) -> bool:
    owners = manifest["metadata"].get("ownerReferences") or ()
    controllers = {(owner["kind"], owner["name"]) for owner in owners if owner.get("controller")}
    # UIDs are ignored here, so that the leftovers of a deleted resource of the same name are adopted.
    if found.controller is not None and (found.controller.kind, found.controller.name) not in controllers:
        return _has_same_owner(manifest, found) and not controllers
    return (
        _has_same_owner(manifest, found)
        or _has_same_identity(manifest["metadata"].get("labels") or {}, found)
        or any(_is_from_predecessor(owner, found) for owner in owners)
    )


def _has_same_owner(manifest: Manifest, found: ObjectMeta) -> bool:
    owners = {owner["uid"] for owner in manifest["metadata"].get("ownerReferences") or ()}
    return not owners.isdisjoint(owner.uid for owner in found.owner_references)


def _has_same_identity(labels: Mapping[str, str], found: ObjectMeta) -> bool:
    """Whether triad wrote the object for a resource of this name. Orphaning and an import remove only its owner."""
    identity = {key: labels[key] for key in (_MANAGED_BY, _INSTANCE, OWNER_NAMESPACE) if key in labels}
    if APPLIED_HASH in found.annotations:  # a label that was removed is restored
        return all(found.labels.get(key, value) == value for key, value in identity.items())
    return _KIND in found.labels and bool(identity) and identity.items() <= found.labels.items()


def _is_from_predecessor(owner: Mapping[str, Any], found: ObjectMeta) -> bool:
    marks = {**found.annotations, **found.labels, "metadata.name": found.name}
    return any(marks.get(key) == value.format(name=owner["name"]) for key, value in _marks(owner["apiVersion"]))


def _marks(api_version: str) -> tuple[tuple[str, str], ...]:
    return _PREDECESSOR_MARKS.get(api_version.partition("/")[0], ())


def _with_metadata(manifest: Manifest, **fields: str) -> dict[str, Any]:
    return {**manifest, "metadata": {**manifest["metadata"], **fields}}


def _name_taken(kind: str, found: ObjectMeta) -> NameTaken:
    owner = found.controller
    return NameTaken(f"{kind} {found.name}", f"{owner.kind} {owner.name}" if owner is not None else "")
