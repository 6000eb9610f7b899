"""Runs an operator's real Controller on the fake cluster, with caches that lag."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from typing import Any

import msgspec

from common.control.key import Key
from common.control.metrics import Instrumentation
from common.control.operator import Operator, World
from common.control.plan import Call, Plan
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
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.documents import copied, merged, name_of, selects
from common.testing.kubernetes.transport import ACCESS, connect, only_metadata

LAG_SECONDS = 0.2
MAX_POLL_SECONDS = 60.0
MAX_RECONCILES_PER_SECOND = 200
_BUGS = (AssertionError, AttributeError, LookupError, NameError, TypeError)


class _NoEvents(EventRecorder):
    def record(self, about: CustomResource, level: str, reason: str, action: str, note: str) -> None:
        """Drop the event. The trace has the steps."""


class FakeManager(Instrumentation):
    """Stands in for the informers and kopf. There is no leader election, and `Operator.background` does not run."""

    def __init__(self, kubernetes: FakeKubernetes, operator: Operator, poll_seconds: float) -> None:
        self.plans: dict[Key, Plan] = {}
        """The latest plan of each resource."""
        self.on_plan: list[Callable[[Key, Plan], None]] = []
        self.on_call: list[Callable[[Key, Call], None]] = []
        self.errors: list[BaseException] = []
        """Programming errors, which the controller would only log."""
        self.active_at = kubernetes.now
        """The time of the last call, or of the last change other than a status that the operator wrote."""
        self._kubernetes = kubernetes
        self._operator = operator
        self._poll_seconds = poll_seconds
        self._reconciled_at: deque[float] = deque([0.0], MAX_RECONCILES_PER_SECOND)
        self._receivers: dict[tuple[str, str], list[Callable[[Change, str], None]]] = defaultdict(list)
        self._in_transit: dict[tuple[str, str], deque[tuple[Change, str]]] = defaultdict(deque)
        self._stalled_until: dict[Resource, float] = {}
        client = connect(Client(ACCESS), kubernetes.api, "operator")
        self.world = World(operator.kinds, operator.watches, clock=client.now, hold=operator.hold)
        self.world.secrets = SecretCache(client)
        self.world.lookup = Lookup(client, client.now)
        applier = Applier(client, operator.name, self.world.stores, client.now)
        observed = replace(operator, instrumentation=self, act=self._act)
        controller = Controller(observed, self.world, client, applier, _NoEvents(client, operator.name))
        self._queue = controller.queue
        vars(self._queue)["add_after"] = partial(self._add_after, self._queue.add_after)
        self._source = ResourceSource(self.world, operator.kinds, self._queue.add)
        self._watch()
        self._task = kubernetes.loop.create_task(controller.run())

    def stall_watch(self, resource: Resource, seconds: float) -> None:
        """Hold back the coming events of a kind."""
        self._stalled_until[resource] = self._kubernetes.now + seconds

    def _add_after(self, add_after: Callable[[Key, float], None], key: Key, seconds: float) -> None:
        """Polls take most of the CPU time, so they come late, and later still while nothing happens."""
        if seconds >= 1:
            idle = self._kubernetes.now - self.active_at
            seconds = max(seconds, self._poll_seconds, min(2 * idle, MAX_POLL_SECONDS))
        add_after(key, seconds)

    def _watch(self) -> None:
        for watch in self._operator.watches:
            store = self.world.store(watch.resource)
            store.decode = watch.codec.decode
            store.on_change.append(partial(self._enqueue, watch))
            self._subscribe(watch.resource, partial(self._cache_object, watch, store.decode))
        for kind in self._operator.kinds:
            self._subscribe(kind.resource, partial(self._cache_resource, kind))
        self._kubernetes.api.listeners.append(self._send)

    def _subscribe(self, resource: Resource, receiver: Callable[[Change, str], None]) -> None:
        self._receivers[resource.group, resource.plural].append(receiver)
        for found in self._kubernetes.api.all(resource):
            listed = Change(resource, None, found, "user")
            self._kubernetes.loop.call_soon(receiver, listed, found["metadata"]["resourceVersion"])

    def _send(self, change: Change) -> None:
        now = self._kubernetes.now
        if change.actor != "operator" or not change.only_status:
            self.active_at = now
        stream = (change.resource.group, change.resource.plural)
        if stream in self._receivers:
            self._in_transit[stream].append((change, str(self._kubernetes.api.version)))
            lag = max(LAG_SECONDS, self._stalled_until.get(change.resource, now) - now)
            self._kubernetes.loop.call_later(lag, self._deliver, stream)

    def _deliver(self, stream: tuple[str, str]) -> None:
        """Timers that are due together fire in any order, so each delivers the oldest event."""
        event = self._in_transit[stream].popleft()
        for receiver in self._receivers[stream]:
            receiver(*event)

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

    async def _act(self, call: Call, key: Key, world: World, client: Client) -> None:
        self.active_at = self._kubernetes.now
        for listener in self.on_call:
            listener(key, call)
        await self._operator.act(call, key, world, client)

    @contextmanager
    def reconcile(self, key: Key) -> Iterator[None]:
        """Trace a failed reconcile, and end a busy loop, in which no virtual time would pass."""
        self._reconciled_at.append(self._kubernetes.now)
        try:
            if self._kubernetes.now - self._reconciled_at[0] < 1:
                raise AssertionError(f"{key} is reconciled in a busy loop")
            yield
        except Exception as error:
            cause = error.__cause__ or error
            self._kubernetes.log(f"reconcile of {key.name} fails: {type(cause).__name__}: {cause}")
            if isinstance(cause, _BUGS):
                self.errors.append(cause)
            raise

    def planned(self, key: Key, plan: Plan | None) -> None:
        """Keep the plan, whose steps run next."""
        self.plans[key] = plan or Plan()
        for listener in self.on_plan:
            listener(key, self.plans[key])
