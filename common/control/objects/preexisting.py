"""Removes a resource's owner reference from objects that someone else created, so that they outlive the resource.

An older operator may have applied its manifests over such objects. The cluster depends on them, so they stay managed.
"""

from __future__ import annotations

import asyncio
import logging
from collections import defaultdict
from collections.abc import Iterable

import msgspec

from common.control.key import Key
from common.control.operator import World
from common.control.plan import Apply, Step
from common.control.reporting.events import EventRecorder
from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.compare import APPLIED_HASH, PREEXISTING
from common.kube.errors import ApiError, Forbidden, NotFound
from common.kube.objects import Object, ObjectMeta
from common.kube.ownership import identifying_labels
from common.kube.resource import CONFIG_MAP, DISRUPTION_BUDGET, NETWORK_POLICY, SECRET, SERVICE, Resource, resource_of
from common.manifests.document import value_at
from common.resources.kind import CustomResource
from common.workload.names import MANAGED_BY_LABEL
from common.workload.rehearsal_copy import is_rehearsal_copy

log = logging.getLogger(__name__)

KINDS = (CONFIG_MAP, SECRET, SERVICE, DISRUPTION_BUDGET, NETWORK_POLICY)
"""Workloads are not among them: they run triad's pods, which must stop with the resource."""
_CREATOR_FIELDS = (
    ("f:metadata", "f:labels", "."), ("f:data", "."), ("f:binaryData", "."), ("f:type",), ("f:spec", "."),
    ("f:spec", "f:ports", "."),
)  # fmt: skip
"""Fields that triad sets whenever it creates an object with them. An update that only adds to it does not own them."""


class _Manager(msgspec.Struct, frozen=True, rename="camel"):
    """An entry of managedFields."""

    operation: str = ""
    time: str = ""
    fields_v1: JsonDict = {}

    def owns(self, *path: str) -> bool:
        """Whether the entry has the field at this path."""
        return value_at(self.fields_v1, *path) is not None


class _Meta(ObjectMeta, frozen=True, kw_only=True):
    managed_fields: msgspec.Raw = msgspec.Raw(b"[]")


class _Managed(Object, kw_only=True):
    metadata: _Meta


def _created_by_other(found: _Meta, owner: ObjectMeta, api_version: str = "") -> bool:
    """Whether managedFields show a creator that is neither triad, nor its predecessor, nor an import of their work."""
    for manager in msgspec.json.decode(found.managed_fields, type=list[_Manager]):
        if manager.owns("f:metadata", "f:ownerReferences", f'k:{{"uid":"{owner.uid}"}}') or any(
            manager.owns("f:metadata", "f:labels", f"f:{label}") for label in identifying_labels(api_version)
        ):
            continue
        if manager.operation == "Apply":  # an apply owns the same fields whether it creates or updates
            early = manager.time <= found.creation_timestamp or found.creation_timestamp < owner.creation_timestamp
            if early and not manager.fields_v1.keys() <= {"f:metadata", "f:status"}:
                return True
        elif (
            any(manager.owns(*path) for path in _CREATOR_FIELDS)
            or all(manager.owns("f:spec", default) for default in ("f:type", "f:sessionAffinity"))
            or (APPLIED_HASH in found.annotations and manager.owns("f:metadata", "f:annotations", "."))
        ):
            return True
    return False


class Releaser:
    """Checks each resource that already had objects when this process first saw it, once.

    The caches hold no managedFields, so this lists the metadata of each kind once per namespace.
    """

    def __init__(self, operator: str, world: World, client: Client, recorder: EventRecorder) -> None:
        self._selector = f"{MANAGED_BY_LABEL}={operator}"
        self._world = world
        self._client = client
        self._recorder = recorder
        self._kinds = [kind for kind in KINDS if kind in world.stores]
        self._checked: dict[Key, set[tuple[Resource, str]] | None] = {}
        """The kinds and unwatched objects that were checked; None for a resource that started without objects."""
        self._suspects: dict[tuple[Resource, str], list[str]] = {}
        self._listing: dict[str, asyncio.Lock] = defaultdict(asyncio.Lock)

    def forget(self, key: Key) -> None:
        """Drop the record of a deleted resource."""
        self._checked.pop(key, None)

    async def release(self, key: Key, resource: CustomResource, steps: Iterable[Step]) -> None:
        """Release the resource's objects that were not checked yet. A failure blocks nothing, and is retried."""
        if is_rehearsal_copy(resource.metadata):
            return  # it has overwritten nothing, and a released object would outlive its rehearsal
        if key not in self._checked:
            self._checked[key] = set() if any(self._world.owned(key, kind) for kind in self._kinds) else None
        if (checked := self._checked[key]) is None:
            return
        applied = (s.action.object for s in steps if isinstance(s.action, Apply))
        named = ((resource_of(manifest), manifest["metadata"]["name"]) for manifest in applied)
        unwatched = [(kind, name) for kind, name in named if kind not in self._world.stores]
        for kind, name in (*((kind, "") for kind in self._kinds), *unwatched):
            if (kind, name) in checked:
                continue
            try:
                for suspect in [name] if name else await self._list_suspects(kind, key.namespace):
                    await self._release(kind, suspect, resource)
            except ApiError as error:
                log.warning("Cannot check who created an object", extra={"key": str(key), "error": str(error)})
                if not isinstance(error, Forbidden | NotFound):
                    continue
            checked.add((kind, name))

    async def _list_suspects(self, kind: Resource, namespace: str) -> list[str]:
        """Return the names of the objects that would be released for an owner that is newer than they are."""
        if (kind, namespace) not in self._suspects:
            async with self._listing[namespace]:
                if (kind, namespace) not in self._suspects:
                    found, _ = await self._client.list_(kind, namespace, _Managed, self._selector, only_metadata=True)
                    newest = ObjectMeta(name="", creation_timestamp="9999")
                    self._suspects[kind, namespace] = [
                        meta.name
                        for meta in (item.metadata for item in found)
                        if meta.owner_references and _created_by_other(meta, newest)
                    ]
        return self._suspects[kind, namespace]

    async def _release(self, kind: Resource, name: str, resource: CustomResource) -> None:
        owner = resource.metadata
        store = self._world.stores.get(kind)
        cached = None if store is None else store.get(owner.namespace, name)
        if cached is not None and all(o.uid != owner.uid for o in cached.metadata.owner_references):
            return
        raw = await self._client.get(kind, owner.namespace, name)
        if raw is None:
            return
        found = msgspec.json.decode(raw, type=_Managed).metadata
        # All resources of a kind share the governing Service of Prometheus.
        ours = (resource.kind.resource.api_version, resource.kind.resource.kind)
        if all(o.uid != owner.uid for o in found.owner_references) or not _created_by_other(found, owner, ours[0]):
            return
        references = msgspec.json.decode(raw)["metadata"]["ownerReferences"]
        metadata = {
            "resourceVersion": found.resource_version,
            "annotations": {PREEXISTING: "true"},
            "ownerReferences": [o for o in references if (o["apiVersion"], o["kind"]) != ours] or None,
        }
        subject = f"{kind.kind} {name} existed before the operator first wrote to it"
        try:
            response = await self._client.merge_patch(kind, owner.namespace, name, {"metadata": metadata})
        except Forbidden as error:
            advice = f"Annotate it with {PREEXISTING}=true and remove its owner reference, or it is deleted"
            self._warn(resource, f"{subject}. {advice} with this resource: {error.message}")
            return
        if store is not None:
            self._world.remember(kind, response)
        self._warn(
            resource,
            f"{subject}, so its owner reference was removed and it will not be deleted with this resource. The "
            "operator still writes to it. Move your own content to an object with another name.",
        )

    def _warn(self, resource: CustomResource, message: str) -> None:
        self._recorder.record(resource, "Warning", "PreexistingObject", "Act", message)
