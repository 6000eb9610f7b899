"""The base of every simulated world: Kubernetes, an operator that may be killed, and the user's spec."""

from __future__ import annotations

import random
from abc import abstractmethod
from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager
from typing import Any

from common.resources.decode import decode
from common.testing.kubernetes.api import NAMESPACE, Change
from common.testing.kubernetes.documents import copied
from common.testing.kubernetes.pods import FakePod, Processes, Program
from tests.support.simulation.cluster import Kubernetes
from tests.support.simulation.gate import Gate, Killed
from tests.support.simulation.invariants import InvariantChecker, check_write
from tests.support.simulation.objects import NAME, Objects
from tests.support.simulation.operator import OperatorDefinition, OperatorProcess
from tests.support.simulation.trace import Trace


class World[C: InvariantChecker](Processes):
    """One cluster and its environment, derived from a seed. Subclasses create `checker`, and run the pods."""

    checker: C
    ephemeral = False
    """Whether the cluster's data is lost with its pods."""
    invalid_edits: Sequence[Mapping[str, Any]] = ()
    """Top-level fields of the spec with values that the operator rejects."""

    def __init__(self, seed: int, tracing: bool = False) -> None:
        self.rng = random.Random(seed)
        self.trace = Trace(tracing)
        self.api = Objects()
        self.kubernetes = Kubernetes(self.api, random.Random(f"kubernetes {seed}"), self)
        self.gate = Gate(self.rng, self.trace)
        self.spec: dict[str, Any] = {}
        self.invalid: Mapping[str, Any] = {}
        """The invalid edit on top of `spec`, if any. The next valid edit reverts it."""
        self.arrivals: list[tuple[float, Callable[[], None]]] = []
        """The objects of an import that are still to be created, with their times."""
        self.edits = 0
        self.recreated = False
        """Whether the resource has been deleted and created again."""
        self.absent = 0
        """The number of reconciles to skip because the operator is down."""
        self.interlude: Callable[[], None] | None = None
        """A hook that runs between two steps of the operator."""
        self._started_at = self.api.now

    def begin(self, spec: Mapping[str, Any]) -> None:
        """Create the custom resource and start the operator."""
        self.edit_spec(**spec)
        self.operator = self.new_operator()
        self.api.before_change.append(self._check)
        self.api.server.listeners.append(self._send)

    def _send(self, change: Change) -> None:
        self.operator.send(change)

    def _check(self, change: Change) -> None:
        if change.actor == "operator":
            check_write(self.checker, self.api, change)

    # Implemented by each application.

    @property
    @abstractmethod
    def definition(self) -> OperatorDefinition:
        """The operator under simulation."""

    @property
    @abstractmethod
    def formed(self) -> bool:
        """Whether the operator has recorded that the cluster is bootstrapped."""

    @abstractmethod
    def connected(self) -> AbstractContextManager[None]:
        """Route the operator's application calls to this world."""

    @abstractmethod
    def write(self) -> None:
        """Perform a client write."""

    @abstractmethod
    def may_lose(self, volume: str) -> bool:
        """Return whether the data survives the loss of this volume (UID). Unrecoverable faults are not injected."""

    @abstractmethod
    def work(self) -> None:
        """Advance the application by one step."""

    # The kubelet.

    def start_seconds(self, pod: FakePod) -> float:
        return self.rng.uniform(0.5, 8.0)

    def run_job(self, pod: FakePod) -> Program:
        raise AssertionError(f"the simulation has no model of the Job that runs {pod.name}")

    # The user.

    def edit_spec(self, **changes: Any) -> None:
        """Create or edit the resource."""
        self.spec = {**self.spec, **changes}
        self.submit({})

    def submit(self, invalid: Mapping[str, Any]) -> None:
        """Apply `spec`, with an invalid edit on top of it."""
        self.invalid = invalid
        self.edits += 1
        kind = self.definition.kind
        manifest = {"metadata": {"name": NAME, "namespace": NAMESPACE}, "spec": copied({**self.spec, **invalid})}
        problem = decode(kind, self.api.server.apply(manifest, "kubectl", kind.resource)).problem
        assert invalid or problem is None, problem

    @property
    def resource(self) -> Any:
        """The metadata and the status of the custom resource."""
        return self.api.get(self.definition.kind.resource, NAME)

    @property
    def conditions(self) -> dict[str, dict[str, Any]]:
        """The status conditions by type."""
        return {c["type"]: c for c in self.resource.status.get("conditions", [])}

    # The operator.

    def new_operator(self) -> OperatorProcess:
        """Start an operator process with freshly listed caches."""
        process = OperatorProcess(self.definition, self.api, self.gate, self.checker, self.rng, self.trace)
        process.interlude = self.interlude
        return process

    async def reconcile(self, late: float = 0.0) -> bool:
        """Reconcile once, and return whether that ended with a status. Each cache lags with probability `late`."""
        if self.absent:
            self.absent -= 1
            return False
        self.operator.catch_up(late)
        try:
            return await self.operator.reconcile_once()
        except Killed:
            self.gate.is_closed = False
            self.absent = self.rng.choice((0, 0, 3, 6))
            self.operator = self.new_operator()
            return False

    async def reconcile_if_due(self) -> bool:
        """Deliver all watch events, and reconcile if the controller would. Return whether it was due."""
        self.operator.catch_up()
        is_due = self.operator.reconcile_due()
        if is_due:
            await self.reconcile()
        return is_due

    # Time.

    def pass_time(self, seconds: float) -> None:
        """Advance the clock, and run everything except the operator."""
        self.api.now += seconds
        self.trace.now = self.api.now - self._started_at
        due = [arrive for at, arrive in self.arrivals if at <= self.api.now]
        self.arrivals = [(at, arrive) for at, arrive in self.arrivals if at > self.api.now]
        for arrive in due:
            arrive()
        self.kubernetes.tick()
        self.work()
