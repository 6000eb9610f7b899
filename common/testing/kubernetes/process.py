"""An operator's real Controller and caches, without informers or kopf."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

import msgspec

from common.control.key import Key
from common.control.operator import Operator, World
from common.control.process.manager import DEBOUNCE_SECONDS
from common.control.process.source import ResourceSource
from common.control.reconcile.controller import Controller
from common.control.reporting.events import EventRecorder
from common.kube.apply import Applier
from common.kube.client import Client
from common.kube.informer import Watch
from common.kube.lookup import Lookup
from common.kube.resource import Resource
from common.kube.secrets import SecretCache
from common.resources.kind import CustomResource, Kind
from common.testing.kubernetes.api import Api, Change
from common.testing.kubernetes.documents import copied, merged, name_of, selects
from common.testing.kubernetes.transport import only_metadata


def stream_of(resource: Resource) -> tuple[str, str]:
    """Return what identifies a kind in all API versions. Its watch events arrive in order."""
    return resource.group, resource.plural


class _NoEvents(EventRecorder):
    def record(self, about: CustomResource, level: str, reason: str, action: str, note: str) -> None:
        """Drop the event. The trace has the steps."""


class FakeProcess:
    """The caller delivers the watch events. There is no leader election, and `Operator.background` does not run."""

    def __init__(self, operator: Operator, client: Client) -> None:
        self._operator = operator
        self.world = World(operator.kinds, operator.watches, clock=client.now, hold=operator.hold)
        self.world.secrets = SecretCache(client)
        self.world.lookup = Lookup(client, client.now)
        applier = Applier(client, operator.name, self.world.stores, client.now)
        self.controller = Controller(operator, self.world, client, applier, _NoEvents(client, operator.name))
        self._queue = self.controller.queue
        self._source = ResourceSource(self.world, operator.kinds, self._queue.add)
        self._receivers: dict[tuple[str, str], list[Callable[[Change, str], None]]] = defaultdict(list)
        for watch in operator.watches:
            store = self.world.store(watch.resource)
            store.decode = watch.codec.decode
            store.on_change.append(partial(self._enqueue, watch))
            self._receivers[stream_of(watch.resource)].append(partial(self._cache_object, watch, store.decode))
        for kind in operator.kinds:
            self._receivers[stream_of(kind.resource)].append(partial(self._cache_resource, kind))

    def watches(self, resource: Resource) -> bool:
        """Whether the operator caches a kind."""
        return stream_of(resource) in self._receivers

    def initial_events(self, api: Api) -> Iterator[tuple[Change, str]]:
        """Yield the arguments of `receive` for each watched object that exists."""
        watched = (one.resource for group in (self._operator.watches, self._operator.kinds) for one in group)
        for resource in {stream_of(resource): resource for resource in watched}.values():
            for found in api.all(resource):
                yield Change(resource, None, found, "user"), found["metadata"]["resourceVersion"]

    def receive(self, change: Change, version: str) -> None:
        """Cache a watch event with this resourceVersion, and enqueue the keys that it affects."""
        for receiver in self._receivers[stream_of(change.resource)]:
            receiver(change, version)

    def _cache_object(self, watch: Watch[Any], decode: Callable[[bytes], Any], change: Change, version: str) -> None:
        store = self.world.store(watch.resource)
        if change.new is not None and selects(watch.label_selector, change.new):
            store.put(decode(msgspec.json.encode(only_metadata(change.new) if watch.only_metadata else change.new)))
        elif change.old is not None and selects(watch.label_selector, change.old):
            store.discard(change.old["metadata"].get("namespace", ""), name_of(change.old), version)

    def _cache_resource(self, kind: Kind, change: Change, version: str) -> None:
        cached = self.world.custom[kind.key].get(change.object["metadata"].get("namespace", ""), name_of(change.object))
        if cached is None or int(cached.metadata.resource_version) < int(version):
            body = copied(merged(change.object, {"metadata": {"resourceVersion": version}}))
            self._source.event(kind, "MODIFIED" if change.new else "DELETED", body)

    def _enqueue(self, watch: Watch[Any], old: object, new: object) -> None:
        owners = {key for key in map(watch.key_of, filter(None, (old, new))) if isinstance(key, Key)}
        affected = set(self._operator.affected(watch.resource, old, new, self.world))
        for key in sorted(key for key in owners | affected if key.kind in self.world.custom):
            if new is None or key in affected:
                self._queue.add(key)
            else:
                self._queue.add_after(key, DEBOUNCE_SECONDS)
