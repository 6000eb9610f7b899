"""Runs an operator's real Controller on the fake cluster, with caches that lag."""

from __future__ import annotations

from collections import defaultdict, deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial

from common.control.key import Key
from common.control.metrics import Instrumentation
from common.control.operator import Operator, World
from common.control.plan import Call, Plan
from common.kube.client import Client
from common.kube.resource import Resource
from common.testing.kubernetes.api import Change
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.process import FakeProcess, stream_of
from common.testing.kubernetes.transport import ACCESS, connect

LAG_SECONDS = 0.2
MAX_POLL_SECONDS = 60.0
MAX_RECONCILES_PER_SECOND = 200
_BUGS = (AssertionError, AttributeError, LookupError, NameError, TypeError)


class FakeManager(Instrumentation):
    """Runs a FakeProcess on the virtual clock, and delivers its watch events."""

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
        self._in_transit: dict[tuple[str, str], deque[tuple[Change, str]]] = defaultdict(deque)
        self._stalled_until: dict[Resource, float] = {}
        observed = replace(operator, instrumentation=self, act=self._act)
        self._process = FakeProcess(observed, connect(Client(ACCESS), kubernetes.api, "operator"))
        self.world = self._process.world
        self.world.open_records = kubernetes.buckets.open
        queue = self._process.controller.queue
        vars(queue)["add_after"] = partial(self._add_after, queue.add_after)
        for event in self._process.initial_events(kubernetes.api):
            kubernetes.loop.call_soon(self._process.receive, *event)
        kubernetes.api.listeners.append(self._send)
        self._task = kubernetes.loop.create_task(self._process.controller.run())

    def stall_watch(self, resource: Resource, seconds: float) -> None:
        """Hold back the coming events of a kind."""
        self._stalled_until[resource] = self._kubernetes.now + seconds

    def _add_after(self, add_after: Callable[[Key, float], None], key: Key, seconds: float) -> None:
        """Polls take most of the CPU time, so they come late, and later still while nothing happens."""
        if seconds >= 1:
            idle = self._kubernetes.now - self.active_at
            seconds = max(seconds, self._poll_seconds, min(2 * idle, MAX_POLL_SECONDS))
        add_after(key, seconds)

    def _send(self, change: Change) -> None:
        now = self._kubernetes.now
        if change.actor != "operator" or not change.only_status:
            self.active_at = now
        if self._process.watches(change.resource):
            stream = stream_of(change.resource)
            self._in_transit[stream].append((change, str(self._kubernetes.api.version)))
            lag = max(LAG_SECONDS, self._stalled_until.get(change.resource, now) - now)
            self._kubernetes.loop.call_later(lag, self._deliver, stream)

    def _deliver(self, stream: tuple[str, str]) -> None:
        """Timers that are due together fire in any order, so each delivers the oldest event."""
        self._process.receive(*self._in_transit[stream].popleft())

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
