"""The base of every simulated world: Kubernetes, an operator that may be killed, and the user's spec."""

from __future__ import annotations

import random
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager
from typing import Any

import msgspec

from common.resources.decode import decode
from tests.support.simulation.api import NAMESPACE, Api
from tests.support.simulation.client import FakeClient, Gate, Killed
from tests.support.simulation.cluster import NAME, Kubernetes
from tests.support.simulation.invariants import InvariantChecker
from tests.support.simulation.machines import Node
from tests.support.simulation.operator import OperatorDefinition, OperatorProcess
from tests.support.simulation.trace import Trace

NODES = 7


class World[C: InvariantChecker](ABC):
    """One cluster and its environment, derived from a seed. Subclasses create `kubernetes` and `checker`."""

    kubernetes: Kubernetes
    checker: C
    ephemeral = False
    """Whether the cluster's data is lost with its pods."""
    invalid_edits: Sequence[Mapping[str, Any]] = ()
    """Top-level fields of the spec with values that the operator rejects."""

    def __init__(self, seed: int, tracing: bool = False) -> None:
        self.rng = random.Random(seed)
        self.trace = Trace(tracing)
        self.api = Api()
        self.gate = Gate(self.rng, self.trace)
        self.spec: dict[str, Any] = {}
        self.invalid: Mapping[str, Any] = {}
        """The invalid edit on top of `spec`, if any. The next valid edit reverts it."""
        self.arrivals: list[tuple[float, Callable[[], None]]] = []
        """The objects of an import that are still to be created, with their times."""
        self.edits = 0
        self.absent = 0
        """The number of reconciles to skip because the operator is down."""
        self.interlude: Callable[[], None] | None = None
        """A hook that runs between two steps of the operator."""
        self._nodes = 0

    def begin(self, spec: Mapping[str, Any]) -> None:
        """Create the custom resource and start the operator."""
        for i in range(NODES):
            self.kubernetes.nodes[f"node-{i}"] = Node(f"node-{i}")
        self._nodes = NODES
        self.client = FakeClient(self.api, self.kubernetes, self.checker, self.gate)
        self.edit_spec(**spec)
        self.operator = self.new_operator()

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

    # The user.

    def edit_spec(self, **changes: Any) -> None:
        """Create or edit the resource."""
        self.spec = {**self.spec, **changes}
        self.submit({})

    def submit(self, invalid: Mapping[str, Any]) -> None:
        """Store `spec`, with an invalid edit on top of it."""
        self.invalid = invalid
        self.edits += 1
        kind = self.definition.kind
        metadata = {"name": NAME, "namespace": NAMESPACE, "uid": "uid-of-db"}
        resource = decode(kind, {"metadata": metadata, "spec": {**self.spec, **invalid}})
        assert invalid or resource.problem is None, resource.problem
        before = self.api.get(kind.resource, NAME) or resource
        metadata = msgspec.structs.replace(before.metadata, generation=self.edits)
        self.api.put(kind.resource, msgspec.structs.replace(resource, metadata=metadata, status=before.status))

    @property
    def conditions(self) -> dict[str, dict[str, Any]]:
        """The status conditions by type."""
        status = self.api.get(self.definition.kind.resource, NAME).status
        return {c["type"]: c for c in status.get("conditions", [])}

    # The operator.

    def new_operator(self) -> OperatorProcess:
        """Start an operator process with freshly listed caches."""
        process = OperatorProcess(self.definition, self.api, self.client, self.gate, self.checker, self.rng, self.trace)
        process.interlude = self.interlude
        for resource in self.definition.watched:
            process.catch_up(resource)
        return process

    async def reconcile(self, late: float = 0.0) -> None:
        """Reconcile once. Each cache lags with probability `late`."""
        if self.absent:
            self.absent -= 1
            return
        for resource in self.definition.watched:
            if self.rng.random() >= late:
                self.operator.catch_up(resource)
            elif self.rng.random() < 0.5:
                self.operator.catch_up(resource, self.rng.randint(1, 6))
        try:
            await self.operator.reconcile()
        except Killed:
            self.absent = self.rng.choice((0, 0, 3, 6))
            self.operator = self.new_operator()

    # Time.

    def pass_time(self, seconds: float) -> None:
        """Advance the clock, and run everything except the operator."""
        self.api.now += seconds
        self.trace.now = self.api.now
        due = [arrive for at, arrive in self.arrivals if at <= self.api.now]
        self.arrivals = [(at, arrive) for at, arrive in self.arrivals if at > self.api.now]
        for arrive in due:
            arrive()
        self.kubernetes.tick()
        self.work()

    def new_node(self) -> None:
        """Add a node."""
        self._nodes += 1
        self.kubernetes.nodes[f"node-{self._nodes}"] = Node(f"node-{self._nodes}")
