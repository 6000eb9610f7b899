"""Scenarios that run several clusters under faults and compare each with a fault-free baseline."""

from __future__ import annotations

import asyncio
import os
from collections.abc import Awaitable, Callable, Iterable, Sequence
from functools import partial
from typing import Any

from tests.integration.faults.cluster_harness import ClusterHarness
from tests.support.faults.harness import Outcome
from tests.support.faults.rules import Rule, stop_after
from tests.support.faults.schedule import random_rules
from tests.support.faults.state import State, differences

CONCURRENCY = 4
"""The number of concurrent clusters. They mostly wait for elections and for members to catch up."""
SEEDS = int(os.environ.get("FAULT_SEEDS", "4"))
ONE_SEED = os.environ.get("FAULT_SEED")
FAULT_SECONDS = 6.0
"""How long random faults last for each change, before the cluster must settle."""
ALONE = bool(os.environ.get("FAULT_ALONE"))
MIN_CUTS_PER_WRITE = 0.9 if ALONE else 0.4
"""The required ratio of cuts to writes. The number of writes per change varies slightly: reconciles differ while
members start, and an operator that is cut off emits fewer events.
"""
LINES = "\n"

HarnessFactory = Callable[[], ClusterHarness]


async def run_concurrently(work: Iterable[Callable[[], Awaitable[list[str]]]]) -> list[str]:
    """Run the scenarios with limited concurrency and return all their problems."""
    waiting = iter(work)
    wrong: list[str] = []

    async def lane() -> None:
        for play in waiting:
            try:
                wrong.extend(await play())
            except AssertionError as failed:
                wrong.append(str(failed))

    async with asyncio.TaskGroup() as lanes:
        for _ in range(CONCURRENCY):
            lanes.create_task(lane())
    return wrong


def deviations(what: str, outcome: Outcome, state: State, baseline: Outcome, baseline_state: State) -> list[str]:
    """Return the differences from the baseline."""
    return [f"{what}: {line}" for line in (*outcome.more_than(baseline), *differences(state, baseline_state))]


def cuts(writes: int) -> list[Rule]:
    """Return one cut per write, or one rule per cluster such that together they cut after every write."""
    if ALONE:
        return [stop_after(number) for number in range(1, writes + 1)]
    return [stop_after(first, every=CONCURRENCY) for first in range(1, CONCURRENCY + 1)]


def check_cut_count(cuts: int, writes: int) -> list[str]:
    """Report a problem if the operator was cut off too rarely for the test to be meaningful."""
    return [] if cuts >= MIN_CUTS_PER_WRITE * writes else [f"cut off only {cuts} times in {writes} writes"]


async def cut_off_while_created(made: HarnessFactory, **spec: Any) -> list[str]:
    """Create one cluster per write of the baseline, cut its operator off after that write, and return the problems."""
    async with made() as cluster:
        baseline = await cluster.create(**spec)
        state = await cluster.state()
    cut_off = 0

    async def play(number: int) -> list[str]:
        nonlocal cut_off
        async with made() as cluster:
            outcome = await cluster.create([stop_after(number)], **spec)
            cut_off += outcome.starts
            what = f"cut off after write {number}, {baseline.writes[number - 1].asked}"
            return deviations(what, outcome, await cluster.state(), baseline, state)

    wrong = await run_concurrently(partial(play, number) for number in range(1, len(baseline.writes) + 1))
    return [*wrong, *check_cut_count(cut_off, len(baseline.writes))]


class Lifecycle:
    """Creates a cluster and then changes it, each step under different random faults."""

    def __init__(self, made: HarnessFactory, begin: dict[str, Any], *changes: dict[str, Any]) -> None:
        self._made = made
        self._begin = begin
        self._changes = changes

    async def under_faults(self) -> list[str]:
        """Return the problems, each labelled with its FAULT_SEED."""
        baseline = await self._live(lambda number: ())

        async def play(seed: int) -> list[str]:
            lived = await self._live(lambda number: random_rules(seed * 100 + number))
            wrong: list[str] = []
            for number, (one, other) in enumerate(zip(lived, baseline, strict=True)):
                wrong += deviations(f"FAULT_SEED={seed}, change {number}", *one, *other)
            return wrong

        seeds = range(SEEDS) if ONE_SEED is None else [int(ONE_SEED)]
        return await run_concurrently(partial(play, seed) for seed in seeds)

    async def _live(self, rules: Callable[[int], Sequence[Rule]]) -> list[tuple[Outcome, State]]:
        async with self._made() as cluster:
            lived = [(await cluster.create(rules(0), lasting=FAULT_SECONDS, **self._begin), await cluster.state())]
            for number, change in enumerate(self._changes, start=1):
                lived.append(
                    (await cluster.edit(rules(number), lasting=FAULT_SECONDS, **change), await cluster.state())
                )
        return lived


class ChangeCycle:
    """A repeatable sequence of changes to one cluster that ends in its initial state."""

    def __init__(self, made: HarnessFactory, begin: dict[str, Any], *changes: dict[str, Any]) -> None:
        self._made = made
        self._begin = begin
        self._changes = changes
        self._baseline: list[tuple[Outcome, State]] = []
        self._cut_off = 0

    async def cut_off_after_each_write(self, fresh_cluster: bool = False) -> list[str]:
        """Return the problems. Use `fresh_cluster` for changes that cannot be repeated on one cluster."""
        writes = await self._undisturbed()
        rules = cuts(max(writes))
        lanes = [[cut] for cut in rules] if fresh_cluster else [rules[lane::CONCURRENCY] for lane in range(CONCURRENCY)]
        wrong = await run_concurrently(partial(self._disturbed, lane) for lane in lanes)
        return [*wrong, *check_cut_count(self._cut_off, sum(writes))]

    async def _undisturbed(self) -> list[int]:
        """Record the baseline, and return the number of writes of each change."""
        async with self._made() as cluster:
            await cluster.create(**self._begin)
            for change in self._changes:
                self._baseline.append((await cluster.edit(**change), await cluster.state()))
        return [len(baseline.writes) for baseline, _ in self._baseline]

    async def _disturbed(self, cuts: Iterable[Rule]) -> list[str]:
        """Apply every change to one cluster, once for each of the cuts."""
        wrong: list[str] = []
        async with self._made() as cluster:
            await cluster.create(**self._begin)
            for cut in cuts:
                for change, (baseline, state) in zip(self._changes, self._baseline, strict=True):
                    outcome = await cluster.edit([cut], **change)
                    self._cut_off += outcome.starts
                    what = f"{change} cut off after write {cut.on.skip + 1}"
                    wrong += deviations(what, outcome, await cluster.state(), baseline, state)
        return wrong
