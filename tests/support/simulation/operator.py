"""The simulated operator process, with lagging caches, event-driven reconciles and interruptible steps."""

from __future__ import annotations

import logging
import random
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, cast

import msgspec

from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Apply, Call, Delete, Plan, Step
from common.control.reconcile.bookkeeping import Bookkeeper
from common.control.reconcile.controller import REQUEUE_AFTER_CALL_SECONDS
from common.control.reconcile.executor import step_batches, step_lanes
from common.control.reconcile.planner import compute_plan
from common.control.reporting.status import build_status, merge_patch
from common.kube.apply import Applier, dry_run_create
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict
from common.kube.resource import Resource, resource_of
from common.resources.kind import CustomResource, Kind
from tests.support.simulation.api import NAMESPACE, Api
from tests.support.simulation.client import FakeClient, Gate
from tests.support.simulation.cluster import NAME
from tests.support.simulation.invariants import InvariantChecker
from tests.support.simulation.trace import Trace

RETRY_SECONDS = 1.0  # after a failed reconcile; the real backoff starts lower and doubles

logging.getLogger("common.control.reconcile.bookkeeping").setLevel(
    logging.ERROR
)  # it warns of each injected API failure


@dataclass(frozen=True)
class OperatorDefinition:
    """The operator under simulation: its code, its custom resource and the kinds that it watches."""

    operator: Operator
    kind: Kind
    watched: tuple[Resource, ...]
    failures: tuple[type[Exception], ...] = (ApiError, OSError)
    """The expected errors, which abort a reconcile and cause a retry."""

    @property
    def key(self) -> Key:
        """The key of the simulated cluster."""
        return Key(self.kind.key, NAMESPACE, NAME)


class OperatorProcess:
    """One run of the operator, from its start until it is killed."""

    def __init__(
        self,
        definition: OperatorDefinition,
        api: Api,
        client: FakeClient,
        gate: Gate,
        checker: InvariantChecker,
        rng: random.Random,
        trace: Trace,
    ) -> None:
        self._definition = definition
        self._operator = definition.operator
        self._key = definition.key
        self._resource_type = definition.kind.resource
        self._api = api
        self._client = client
        self._gate = gate
        self._rng = rng
        self._trace = trace
        self._checker = checker
        self.world = World(self._operator.kinds, self._operator.watches, clock=lambda: api.now)
        self._bookkeeper = Bookkeeper(
            self._operator, self.world, cast(Client, client), lambda _: self._wake(None, None)
        )
        self._applier = Applier(None, self._operator.name, self.world.stores)
        self._cursors: dict[Resource, int] = dict.fromkeys(definition.watched, 0)
        self.due = 0.0
        self.awake = True
        self.interlude: Callable[[], None] | None = None
        """A hook that runs between two steps."""
        for resource in definition.watched:
            self._store(resource).on_change.append(self._wake)

    def _wake(self, old: Any, new: Any) -> None:
        self.awake = True

    def _store(self, resource: Resource) -> Any:
        return self.world.custom[self._key.kind] if resource == self._resource_type else self.world.store(resource)

    def catch_up(self, resource: Resource, late: int = 0) -> None:
        """Apply pending watch events to the cache, except for the newest `late` ones."""
        events = self._api.events.get(resource, [])
        until = len(events) - late
        if until <= self._cursors[resource]:
            return
        store = self._store(resource)
        for name, state, version in events[self._cursors[resource] : until]:
            if state is None:
                store.discard(NAMESPACE, name, str(version))
            else:
                store.put(state)
        self._cursors[resource] = until

    def reconcile_due(self) -> bool:
        """Return whether a cache has changed or a requeue is due."""
        return self.awake or self._api.now >= self.due

    async def reconcile(self) -> None:
        """Reconcile once and schedule the next reconcile."""
        self.awake = False
        self.due = float("inf")
        resource = self._store(self._resource_type).get(NAMESPACE, NAME)
        if resource is None:
            return
        plan = await compute_plan(self._operator, self._key, resource, self.world)
        if self._trace.enabled:
            self._trace_plan(plan)
        self._checker.reports(plan)
        called = failed = False
        try:
            self._confirm(resource)
            self._confirm_missing(resource, plan)
            resource = await self._bookkeeper.before_steps(resource, plan)
            await self._bookkeeper.protect(self._key)
        except ApiError:
            self.due = self._api.now + RETRY_SECONDS
            return
        try:
            called = await self._act(plan)
        except self._definition.failures as error:
            self._trace.log("  the reconcile fails: {}", error)
            failed = True
        try:
            await self._report(resource, plan)
        except ApiError:
            failed = True
        if not failed:
            self._checker.reconciled(plan)
        again = (
            RETRY_SECONDS
            if failed
            else REQUEUE_AFTER_CALL_SECONDS
            if called and plan.requeue_after is None
            else plan.requeue_after
        )
        if again is not None:
            self.due = min(self.due, self._api.now + again)

    def _trace_plan(self, plan: Plan) -> None:
        messages = "; ".join(f"{r.code}: {r.message}" for r in plan.reasons)
        self._trace.log("reconcile: {}", messages or "nothing to do")

    def _confirm(self, resource: CustomResource) -> None:
        """The loop's live read of the resource, reduced to noticing that it was re-created."""
        live = self._api.get(self._resource_type, NAME)
        if live.metadata.uid != resource.metadata.uid:
            self._store(self._resource_type).put(live)
            raise Conflict(409, "Changed", "the resource was re-created")

    def _confirm_missing(self, resource, plan):
        """The loop's live read of objects that seem to have vanished since an earlier reconcile."""
        manifests = [step.action.object for step in plan.steps if isinstance(step.action, Apply)]
        for manifest in manifests if resource.status or any(map(self._applier.adopts, manifests)) else ():
            kind = resource_of(manifest)
            name = manifest["metadata"]["name"]
            live = self._api.get(kind, name)
            if live is not None and self._store(kind).get(NAMESPACE, name) is None:
                self._store(kind).put(live)
                raise Conflict(409, "Changed", f"{kind.kind} {name} exists")

    async def _act(self, plan: Plan) -> bool:
        steps = [s for s in plan.steps if not isinstance(s.action, Apply) or self._needed(s.action)]
        for group in step_batches(steps):
            errors = []
            lanes = step_lanes(group)
            turns = [lane for lane in lanes for _ in lane]
            for lane in turns if len(lanes) == 1 else self._rng.sample(turns, len(turns)):
                try:
                    if lane:
                        await self._take(lane.pop(0))
                except self._definition.failures as error:
                    errors.append(error)
                    lane.clear()
            if errors:
                raise errors[0]
        return any(isinstance(s.action, Call) for s in steps)

    def _needed(self, action: Apply) -> bool:
        metadata = action.object["metadata"]
        known = self._store(resource_of(action.object)).get(NAMESPACE, metadata["name"])
        return known is None or self._api.manifest(known) != action.object

    async def _take(self, step: Step) -> None:
        if self.interlude is not None and self._rng.random() < (0.1 if isinstance(step.action, Apply) else 0.6):
            self.interlude()
        match step.action:
            case Apply(object=manifest):
                stored = await self._client.apply(manifest, self._operator.name)
                self._store(resource_of(manifest)).put(stored)
            case Delete() as delete:
                if delete.successor is not None:
                    await dry_run_create(cast(Client, self._client), delete.successor, self._operator.name)
                await self._client.delete(
                    resource_of({"apiVersion": delete.api_version, "kind": delete.kind}), delete.namespace, delete.name,
                    uid=delete.uid, resource_version=delete.resource_version, propagation=delete.propagation,
                )  # fmt: skip
            case Call() as call:
                await self._operator.act(call, self._key, self.world, cast(Client, self._client))

    async def _report(self, resource: CustomResource, plan: Plan) -> None:
        status = build_status(self._operator, resource, plan, self._api.now)
        resource, status = await self._bookkeeper.before_status(resource, plan, status)
        live = self._api.get(self._resource_type, NAME)
        if merge_patch(resource.status, status):
            self._gate.before("write the status")
            stored = self._api.put(self._resource_type, msgspec.structs.replace(live, status=status))
            self._gate.after("write the status")
            asleep = self.awake
            self._store(self._resource_type).put(stored)
            if stored.metadata.generation == resource.metadata.generation:
                self.awake = asleep  # the event of its own write does not trigger a reconcile
