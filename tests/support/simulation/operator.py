"""One run of the operator. The real controller reconciles when the simulation says so, with caches that lag."""

from __future__ import annotations

import asyncio
import logging
import math
import random
from collections import defaultdict, deque
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, replace

from common.control.key import Key
from common.control.metrics import Instrumentation
from common.control.operator import Operator, World
from common.control.plan import Call, Plan
from common.kube.client import Client
from common.kube.errors import ApiError
from common.resources.kind import Kind
from common.testing.kubernetes.api import NAMESPACE, Change
from common.testing.kubernetes.process import FakeProcess, stream_of
from common.testing.kubernetes.transport import connect
from tests.support.simulation.client import InterceptedClient
from tests.support.simulation.gate import Gate
from tests.support.simulation.invariants import InvariantChecker
from tests.support.simulation.objects import NAME, Objects
from tests.support.simulation.trace import Trace

INTERLUDE_PROBABILITY = {"apply": 0.1, "delete": 0.6, "call": 0.6}
"""How often something happens before a step of each type."""


@dataclass(frozen=True)
class OperatorDefinition:
    """The operator under simulation and its custom resource."""

    operator: Operator
    kind: Kind
    failures: tuple[type[Exception], ...] = (ApiError, OSError)
    """The expected errors, which abort a reconcile and cause a retry. Any other ends the simulation."""

    @property
    def key(self) -> Key:
        """The key of the simulated cluster."""
        return Key(self.kind.key, NAMESPACE, NAME)


class OperatorProcess(Instrumentation):
    """The operator from its start until it is killed."""

    def __init__(
        self,
        definition: OperatorDefinition,
        api: Objects,
        gate: Gate,
        checker: InvariantChecker,
        rng: random.Random,
        trace: Trace,
    ) -> None:
        self._definition = definition
        self._api = api
        self._gate = gate
        self._checker = checker
        self._rng = rng
        self._trace = trace
        self.due = math.inf
        """The time of the next requeue."""
        self.interlude: Callable[[], None] | None = None
        """A hook that runs between two steps."""
        self._plan: Plan | None = None
        self._bug: Exception | None = None
        self._calling = asyncio.Lock()
        self._in_transit: dict[tuple[str, str], deque[tuple[Change, str]]] = defaultdict(deque)
        self.client = connect(InterceptedClient(self._write), api.server, "operator")
        self._process = FakeProcess(replace(definition.operator, instrumentation=self, act=self._act), self.client)
        self.world = self._process.world
        self._queue = self._process.controller.queue
        self._queue.add_after = self._requeue_after
        for event in self._process.initial_events(api.server):
            self._process.receive(*event)

    # The caches and the queue.

    def send(self, change: Change) -> None:
        """Hold a watch event until the caches catch up."""
        if self._process.watches(change.resource):
            self._in_transit[stream_of(change.resource)].append((change, str(self._api.server.version)))

    def catch_up(self, late: float = 0.0) -> None:
        """Deliver the watch events. Each cache misses some or all of them with probability `late`."""
        for events in self._in_transit.values():
            missed = 0
            if events and self._rng.random() < late:
                missed = self._rng.choice((len(events), self._rng.randint(1, 6)))
            while len(events) > missed:
                self._process.receive(*events.popleft())

    def _requeue_after(self, key: Key, seconds: float) -> None:
        self.due = min(self.due, self._api.now + seconds)

    def reconcile_due(self) -> bool:
        """Whether the cluster is in the queue, or a requeue is due."""
        return len(self._queue) > 0 or self._api.now >= self.due

    async def reconcile_once(self) -> bool:
        """Return whether the reconcile wrote the status of its plan, which it does not after an error or an apply."""
        self.due = math.inf
        self._plan = None
        self._queue.add(self._definition.key)
        logging.disable(logging.WARNING)  # the controller warns of each injected failure
        try:
            result = await self._process.controller.reconcile(await self._queue.get())
        finally:
            logging.disable(logging.NOTSET)
            if self._bug is not None:
                raise self._bug
        plan, self._plan = self._plan, None
        if plan is None or result not in ("success", "requeue_after"):
            return False
        self._checker.reconciled(plan)
        return True

    # Hooks in the controller.

    @contextmanager
    def reconcile(self, key: Key) -> Iterator[None]:
        try:
            yield
        except Exception as error:
            self._trace.log("  the reconcile fails: {}", error.__cause__ or error)
            self._note(error)
            raise

    def _note(self, error: Exception) -> None:
        """Keep an unexpected error or a violated invariant, which the controller would only log."""
        if not any(isinstance(one, self._definition.failures) for one in (error, error.__cause__)):
            self._bug = self._bug or error

    def planned(self, key: Key, plan: Plan | None) -> None:
        self._plan = plan
        if plan is not None:
            reasons = "; ".join(f"{reason.code}: {reason.message}" for reason in plan.reasons)
            self._trace.log("reconcile: {}", reasons or "nothing to do")
            self._checker.reports(plan)

    async def _act(self, call: Call, key: Key, world: World, client: Client) -> None:
        """Nothing else happens during a call, because no operator can close the gap after its last live read."""
        await self._before_step("call")
        async with self._calling:
            try:
                await self._definition.operator.act(call, key, world, client)
            except Exception as error:
                self._note(error)
                raise

    @asynccontextmanager
    async def _write(self, verb: str, target: str) -> AsyncIterator[None]:
        try:
            if verb in INTERLUDE_PROBABILITY and self._plan is not None:
                await self._before_step(verb)
            self._gate.before(f"{verb} {target}")
            yield
            self._gate.after(f"{verb} {target}")
        except Exception as error:
            self._note(error)
            raise

    async def _before_step(self, type_: str) -> None:
        for _ in range(self._rng.randrange(3)):
            await asyncio.sleep(0)  # concurrent steps finish in any order
        if self.interlude and not self._calling.locked() and self._rng.random() < INTERLUDE_PROBABILITY[type_]:
            self.interlude()
