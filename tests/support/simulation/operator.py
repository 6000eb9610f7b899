"""The operator's process: late caches, looks when something calls for one, and steps that may be cut off."""

from __future__ import annotations

import logging
import random
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, cast

import msgspec

from common.control.bookkeeping import Bookkeeper
from common.control.carry_out import groups
from common.control.decide import decide
from common.control.loop import SOON
from common.control.operator import Key, Operator, World
from common.control.plan import Apply, Call, Delete, Plan, Step
from common.control.status import merge_patch, status_of
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict
from common.kube.rehearse import rehearse
from common.kube.resource import Resource, resource_of
from common.resources.kind import CustomResource, Kind
from tests.support.simulation.api import NAMESPACE, Api
from tests.support.simulation.client import FakeClient, Gate
from tests.support.simulation.cluster import NAME
from tests.support.simulation.invariants import Judge
from tests.support.simulation.trace import Story

RETRY = 1.0  # seconds after a look that failed; the real backoff begins shorter and doubles

logging.getLogger("common.control.bookkeeping").setLevel(logging.ERROR)  # it warns of each injected API failure


@dataclass(frozen=True)
class Trade:
    """What an operator does in a world: its code, and the one resource and the objects that it works on."""

    operator: Operator
    kind: Kind
    watched: tuple[Resource, ...]
    failures: tuple[type[Exception], ...] = (ApiError, OSError)
    """What ends a look without being a mistake of anybody: another look follows."""

    @property
    def key(self) -> Key:
        """Of the one cluster."""
        return Key(self.kind.key, NAMESPACE, NAME)


class OperatorProcess:
    """One life of the operator, from its start to its being killed."""

    def __init__(
        self, trade: Trade, api: Api, client: FakeClient, gate: Gate, judge: Judge, rng: random.Random, story: Story
    ) -> None:
        self._trade = trade
        self._operator, self._key, self._wish = trade.operator, trade.key, trade.kind.resource
        self._api = api
        self._client = client
        self._gate = gate
        self._rng = rng
        self._story = story
        self._judge = judge
        self.world = World(self._operator.kinds, self._operator.watches, clock=lambda: api.now)
        self._bookkeeper = Bookkeeper(
            self._operator, self.world, cast(Client, client), lambda _: self._wake(None, None)
        )
        self._seen: dict[Resource, int] = dict.fromkeys(trade.watched, 0)
        self.due = 0.0
        self.awake = True
        self.interlude: Callable[[], None] | None = None
        """What may happen between its steps."""
        for resource in trade.watched:
            self._store(resource).on_change.append(self._wake)

    def _wake(self, old: Any, new: Any) -> None:
        self.awake = True

    def _store(self, resource: Resource) -> Any:
        return self.world.custom[self._key.kind] if resource == self._wish else self.world.store(resource)

    def catch_up(self, resource: Resource, late: int = 0) -> None:
        """Take in what the watch told, but for so many of the newest events."""
        events = self._api.events.get(resource, [])
        until = len(events) - late
        if until <= self._seen[resource]:
            return
        store = self._store(resource)
        for name, state, version in events[self._seen[resource] : until]:
            if state is None:
                store.discard(NAMESPACE, name, str(version))
            else:
                store.put(state)
        self._seen[resource] = until

    def wants_to_look(self) -> bool:
        """Something changed in its caches, or a look is due."""
        return self.awake or self._api.now >= self.due

    async def look(self) -> None:
        """One look, and what follows from it."""
        self.awake = False
        self.due = float("inf")
        resource = self._store(self._wish).get(NAMESPACE, NAME)
        if resource is None:
            return
        plan = await decide(self._operator, self._key, resource, self.world)
        if self._story.told:
            self._tell(plan)
        self._judge.reports(plan)
        called = failed = False
        try:
            self._confirm(resource)
            self._confirm_missing(resource, plan)
            resource = await self._bookkeeper.before_steps(resource, plan)
            await self._bookkeeper.protect(self._key)
        except ApiError:
            self.due = self._api.now + RETRY
            return
        try:
            called = await self._act(plan)
        except self._trade.failures as error:
            self._story.say("  the look ends: {}", error)
            failed = True
        try:
            await self._report(resource, plan)
        except ApiError:
            failed = True
        if not failed:
            self._judge.looked(plan)
        again = RETRY if failed else SOON if called and plan.look_again is None else plan.look_again
        if again is not None:
            self.due = min(self.due, self._api.now + again)

    def _tell(self, plan: Plan) -> None:
        said = "; ".join(f"{r.code}: {r.message}" for r in plan.reasons)
        self._story.say("looks: {}", said or "all is as wanted")

    def _confirm(self, resource: CustomResource) -> None:
        """The loop's live read of the resource, reduced to noticing that it was re-created."""
        live = self._api.get(self._wish, NAME)
        if live.metadata.uid != resource.metadata.uid:
            self._store(self._wish).put(live)
            raise Conflict(409, "Changed", "the resource was re-created")

    def _confirm_missing(self, resource, plan):
        """The loop's live read of objects that seem to have vanished since an earlier reconcile."""
        manifests = [step.action.object for step in plan.steps if isinstance(step.action, Apply)]
        for manifest in manifests if resource.status else ():
            kind, name = resource_of(manifest), manifest["metadata"]["name"]
            live = self._api.get(kind, name)
            if live is not None and self._store(kind).get(NAMESPACE, name) is None:
                self._store(kind).put(live)
                raise Conflict(409, "Changed", f"{kind.kind} {name} exists")

    async def _act(self, plan: Plan) -> bool:
        steps = [s for s in plan.steps if not isinstance(s.action, Apply) or self._needed(s.action)]
        for group in groups(steps):
            errors = []
            for step in group if len(group) == 1 else self._rng.sample(group, len(group)):
                try:
                    await self._take(step)
                except self._trade.failures as error:
                    errors.append(error)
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
                    await rehearse(cast(Client, self._client), delete.successor, self._operator.name)
                await self._client.delete(
                    resource_of({"apiVersion": delete.api_version, "kind": delete.kind}), delete.namespace, delete.name,
                    uid=delete.uid, resource_version=delete.resource_version, propagation=delete.propagation,
                )  # fmt: skip
            case Call() as call:
                await self._operator.act(call, self._key, self.world, cast(Client, self._client))

    async def _report(self, resource: CustomResource, plan: Plan) -> None:
        status = status_of(self._operator, resource, plan, self._api.now)
        resource, status = await self._bookkeeper.before_status(resource, plan, status)
        live = self._api.get(self._wish, NAME)
        if merge_patch(resource.status, status):
            self._gate.before("write the status")
            stored = self._api.put(self._wish, msgspec.structs.replace(live, status=status))
            self._gate.after("write the status")
            asleep = self.awake
            self._store(self._wish).put(stored)
            if stored.metadata.generation == resource.metadata.generation:
                self.awake = asleep  # an echo of its own write calls for no look
