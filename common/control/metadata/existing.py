"""Patches the labels and annotations of objects that no plan applies, such as PVCs, certificates and passwords."""

from __future__ import annotations

from collections.abc import Callable, Iterator

import msgspec

from common.control.key import Key
from common.control.metadata.manifests import plain_metadata
from common.control.metadata.sources import cluster_name, requested_entries
from common.control.operator import Operator, World
from common.control.plan import Apply, Plan
from common.control.reporting.status import merge_patch
from common.control.spec import accepted_spec
from common.json_types import JsonDict
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict, NotFound
from common.kube.objects import Object, ObjectMeta
from common.kube.ownership import may_delete
from common.kube.resource import CRON_JOB, JOB, POD, STATEFUL_SET, Resource
from common.resources.kind import CustomResource
from common.workload.common_metadata import RECORD, Entries, with_entries


class Relabeler:
    """Brings the existing objects of one operator's resources up to date. A failure blocks nothing."""

    def __init__(
        self, operator: Operator, world: World, client: Client, on_denied: Callable[[Key, ApiError], None]
    ) -> None:
        self._operator = operator
        self._world = world
        self._client = client
        self._on_denied = on_denied
        self._entries: dict[Key, Entries] = {}
        self._reverted: dict[Key, dict[str, JsonDict]] = {}
        """By an object's UID, the part of the last patch that a mutating policy undid. It is not sent again."""

    def forget(self, key: Key) -> None:
        """Drop what is known of a deleted resource."""
        self._entries.pop(key, None)
        self._reverted.pop(key, None)

    async def relabel(self, key: Key, resource: CustomResource, plan: Plan) -> None:
        """Patch the objects. This precedes the steps, because an apply cannot remove a key that a patch has added."""
        in_effect = accepted_spec.accepted_fallback(resource) if plan.rejects_spec else resource
        if in_effect is None or accepted_spec.is_paused(resource):
            return
        if (entries := requested_entries(in_effect, self._world)) is None:
            return
        if self._entries.setdefault(key, entries) != entries:
            self._entries[key] = entries
            self._requeue_neighbors(key)
        manifests = (step.action.object for step in plan.steps if isinstance(step.action, Apply))
        applied = {(manifest["kind"], manifest["metadata"]["name"]) for manifest in manifests}
        for kind, meta, patch in list(self._outdated(key, entries)):
            removes = any(None in values.values() for values in patch.values())
            if (removes or (kind.kind, meta.name) not in applied) and self._is_generated(key, resource, kind, meta):
                await self._patch(key, kind, meta, entries)

    def _outdated(self, key: Key, entries: Entries) -> Iterator[tuple[Resource, ObjectMeta, JsonDict]]:
        reverted = self._reverted.get(key, {})
        for kind, store in self._world.stores.items():
            if kind == POD:  # pods follow their templates
                continue
            for meta in (found.metadata for found in store.unsorted(key)):
                if meta.deletion_timestamp is None and (entries or RECORD in meta.annotations):
                    patch = _patch_for(meta, entries)
                    if patch and patch != reverted.get(meta.uid):
                        yield kind, meta, patch

    def _is_generated(self, key: Key, resource: CustomResource, kind: Resource, meta: ObjectMeta) -> bool:
        """Users and tools copy the labels to objects of their own."""
        if meta.controller is None:
            return may_delete(meta) or any(
                found.metadata.uid == meta.uid for _, found in self._operator.state(key, self._world)
            )
        if kind == JOB and may_delete(meta):  # it can belong to a snapshot or restore of the cluster
            return True
        workloads = (found.metadata for parent in (STATEFUL_SET, CRON_JOB) for found in self._world.owned(key, parent))
        return meta.controller.uid in {resource.metadata.uid, *(found.uid for found in filter(may_delete, workloads))}

    async def _patch(self, key: Key, kind: Resource, meta: ObjectMeta, entries: Entries) -> None:
        patch = {"metadata": {"uid": meta.uid, **_patch_for(meta, entries)}}
        try:
            response = await self._client.merge_patch(kind, meta.namespace or None, meta.name, patch)
        except NotFound, Conflict:
            return
        except ApiError as error:
            self._on_denied(key, error)
            return
        self._world.remember(kind, response)
        if remaining := _patch_for(msgspec.json.decode(response, type=Object).metadata, entries):
            self._reverted.setdefault(key, {})[meta.uid] = remaining

    def _requeue_neighbors(self, key: Key) -> None:
        """Requeue the resources that inherit the entries, and those that may share an object with this one."""
        for kind, store in self._world.custom.items():
            for other in store.of(key.namespace):
                if (kind == key.kind and other.kind.is_cluster) or cluster_name(other) == key.name:
                    self._world.requeue(Key(kind, key.namespace, other.metadata.name))


def _patch_for(meta: ObjectMeta, entries: Entries) -> JsonDict:
    current = plain_metadata(meta)
    patch: JsonDict = merge_patch(current, with_entries(current, entries))
    return patch
