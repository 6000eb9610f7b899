"""Clusters that are disturbed side by side, each held against an undisturbed one."""

from __future__ import annotations

import asyncio
import os
from collections.abc import Awaitable, Callable, Iterable, Sequence
from functools import partial
from typing import Any

from tests.integration.faults.stages import ClusterStage
from tests.support.faults.schedule import at_random
from tests.support.faults.stage import Played
from tests.support.faults.state import State, differences
from tests.support.faults.vocabulary import Rule, stop_after

SIDE_BY_SIDE = 4
"""Clusters at a time: they mostly wait, for elections and for members that catch up."""
SEEDS = int(os.environ.get("FAULT_SEEDS", "4"))
ONE_SEED = os.environ.get("FAULT_SEED")
STORM = 6.0
"""Seconds of faults at random for each change; then it has to settle."""
ALONE = bool(os.environ.get("FAULT_ALONE"))
OFTEN = 0.9 if ALONE else 0.4
"""Cuts there must be for each write. How many writes a change takes differs a little: a look more or less while members
start, and an operator that is cut off has told less."""
LINES = "\n"

Made = Callable[[], ClusterStage]


async def side_by_side(work: Iterable[Callable[[], Awaitable[list[str]]]]) -> list[str]:
    """Some at a time; what was wrong with any of them."""
    waiting = iter(work)
    wrong: list[str] = []

    async def lane() -> None:
        for play in waiting:
            try:
                wrong.extend(await play())
            except AssertionError as failed:
                wrong.append(str(failed))

    async with asyncio.TaskGroup() as lanes:
        for _ in range(SIDE_BY_SIDE):
            lanes.create_task(lane())
    return wrong


def otherwise(what: str, played: Played, state: State, calm: Played, calm_state: State) -> list[str]:
    """What came otherwise than undisturbed."""
    return [f"{what}: {line}" for line in (*played.more_than(calm), *differences(state, calm_state))]


def cuts(writes: int) -> list[Rule]:
    """One for each write; or as many as clusters, that together cut after each write."""
    if ALONE:
        return [stop_after(number) for number in range(1, writes + 1)]
    return [stop_after(first, every=SIDE_BY_SIDE) for first in range(1, SIDE_BY_SIDE + 1)]


def too_few(cuts: int, writes: int) -> list[str]:
    """Whether the operator was cut off less often than its writes ask for: then little was shown."""
    return [] if cuts >= OFTEN * writes else [f"cut off {cuts} times only, in {writes} writes"]


async def cut_off_while_created(made: Made, **spec: Any) -> list[str]:
    """A cluster for each write of an undisturbed create, after which its operator is cut off; what was wrong."""
    async with made() as cluster:
        calm = await cluster.create(**spec)
        state = await cluster.state()
    cut_off = 0

    async def play(number: int) -> list[str]:
        nonlocal cut_off
        async with made() as cluster:
            played = await cluster.create([stop_after(number)], **spec)
            cut_off += played.starts
            what = f"cut off after write {number}, {calm.writes[number - 1].asked}"
            return otherwise(what, played, await cluster.state(), calm, state)

    wrong = await side_by_side(partial(play, number) for number in range(1, len(calm.writes) + 1))
    return [*wrong, *too_few(cut_off, len(calm.writes))]


class Life:
    """A cluster is created and then changed, each time under other faults at random."""

    def __init__(self, made: Made, begin: dict[str, Any], *changes: dict[str, Any]) -> None:
        self._made = made
        self._begin = begin
        self._changes = changes

    async def under_faults(self) -> list[str]:
        """What was wrong, by FAULT_SEED."""
        calm = await self._live(lambda number: ())

        async def play(seed: int) -> list[str]:
            lived = await self._live(lambda number: at_random(seed * 100 + number))
            wrong: list[str] = []
            for number, (one, other) in enumerate(zip(lived, calm, strict=True)):
                wrong += otherwise(f"FAULT_SEED={seed}, change {number}", *one, *other)
            return wrong

        seeds = range(SEEDS) if ONE_SEED is None else [int(ONE_SEED)]
        return await side_by_side(partial(play, seed) for seed in seeds)

    async def _live(self, rules: Callable[[int], Sequence[Rule]]) -> list[tuple[Played, State]]:
        async with self._made() as cluster:
            lived = [(await cluster.create(rules(0), lasting=STORM, **self._begin), await cluster.state())]
            for number, change in enumerate(self._changes, start=1):
                lived.append((await cluster.edit(rules(number), lasting=STORM, **change), await cluster.state()))
        return lived


class Course:
    """Changes of one cluster, one after the other, that end where they began; taken again and again."""

    def __init__(self, made: Made, begin: dict[str, Any], *changes: dict[str, Any]) -> None:
        self._made = made
        self._begin = begin
        self._changes = changes
        self._calm: list[tuple[Played, State]] = []
        self._cut_off = 0

    async def cut_off_after_each_write(self, anew: bool = False) -> list[str]:
        """What was wrong. `anew`: each cut has a cluster of its own, where the changes leave something behind."""
        writes = await self._undisturbed()
        rules = cuts(max(writes))
        lanes = [[cut] for cut in rules] if anew else [rules[lane::SIDE_BY_SIDE] for lane in range(SIDE_BY_SIDE)]
        wrong = await side_by_side(partial(self._disturbed, lane) for lane in lanes)
        return [*wrong, *too_few(self._cut_off, sum(writes))]

    async def _undisturbed(self) -> list[int]:
        """What the disturbed ones are measured by. Returns how many writes each change takes."""
        async with self._made() as cluster:
            await cluster.create(**self._begin)
            for change in self._changes:
                self._calm.append((await cluster.edit(**change), await cluster.state()))
        return [len(calm.writes) for calm, _ in self._calm]

    async def _disturbed(self, cuts: Iterable[Rule]) -> list[str]:
        """One cluster, each change taken once for each of these cuts."""
        wrong: list[str] = []
        async with self._made() as cluster:
            await cluster.create(**self._begin)
            for cut in cuts:
                for change, (calm, state) in zip(self._changes, self._calm, strict=True):
                    played = await cluster.edit([cut], **change)
                    self._cut_off += played.starts
                    what = f"{change} cut off after write {cut.on.skip + 1}"
                    wrong += otherwise(what, played, await cluster.state(), calm, state)
        return wrong
