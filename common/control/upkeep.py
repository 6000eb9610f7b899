"""Work for a resource that must go on while it is paused, is rejected or cannot be observed."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import override

from common.control.combine import combine
from common.control.key import Key
from common.control.plan import Plan
from common.resources.kind import CustomResource

MAX_CONCURRENT_TURNS = 16


class Upkeep:
    """The controller calls this before each observation. `triad plan` does not, so it may write."""

    async def maintain(self, key: Key, resource: CustomResource) -> Plan | None:
        """Do or start the work, and return its conditions and the time of its next turn."""
        return None

    def forget(self, key: Key) -> None:
        """Stop the work for a resource that is deleted, or is no longer this operator's."""


class CombinedUpkeep(Upkeep):
    """Several kinds of work, in order."""

    def __init__(self, *parts: Upkeep) -> None:
        self._parts = parts

    @override
    async def maintain(self, key: Key, resource: CustomResource) -> Plan | None:
        plans = [plan for part in self._parts if (plan := await part.maintain(key, resource)) is not None]
        return combine(*plans) if plans else None

    @override
    def forget(self, key: Key) -> None:
        for part in self._parts:
            part.forget(key)


@dataclass
class _Turn:
    inputs: object = None
    """Those at the start of the last turn. A change starts the next one early."""
    due: float = 0.0
    task: asyncio.Task[None] | None = None


class BackgroundWork:
    """Runs work for each resource beside its reconciles, so that a server that does not answer delays no repair."""

    def __init__(self, clock: Callable[[], float], requeue: Callable[[Key], None]) -> None:
        self._clock = clock
        self._requeue = requeue
        self._turns: dict[Key, _Turn] = {}
        self._slots = asyncio.Semaphore(MAX_CONCURRENT_TURNS)

    def start_if_due(self, key: Key, inputs: object, work: Callable[[], Awaitable[float]]) -> asyncio.Task[None] | None:
        """Return the task if one was started. `work` returns the seconds until its next turn, and must not raise."""
        turn = self._turns.setdefault(key, _Turn())
        if turn.task is not None or (self._clock() < turn.due and inputs == turn.inputs):
            return None
        turn.inputs = inputs
        turn.task = asyncio.create_task(self._run(key, turn, work))
        return turn.task

    def delay(self, key: Key) -> float | None:
        """Return the seconds until the next turn, or None during one, whose end requeues the resource."""
        turn = self._turns[key]
        return None if turn.task is not None else max(turn.due - self._clock(), 0)

    def forget(self, key: Key) -> None:
        """Cancel the work for a resource."""
        if (turn := self._turns.pop(key, None)) is not None and turn.task is not None:
            turn.task.cancel()

    async def _run(self, key: Key, turn: _Turn, work: Callable[[], Awaitable[float]]) -> None:
        async with self._slots:
            delay = await work()
        turn.due = self._clock() + delay
        turn.task = None
        self._requeue(key)


def with_upkeep(plan: Plan, upkeep: Plan | None) -> Plan:
    """Add the result of `maintain` to a plan. One without conditions writes no status, and must stay so."""
    if upkeep is None:
        return plan
    return combine(plan, upkeep if plan.conditions else Plan(requeue_after=upkeep.requeue_after))
