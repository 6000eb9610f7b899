"""Runs many seeds efficiently."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

import msgspec

from common.workload.templates import Templates
from tests.support.simulation.scenario import Scenario, run_seed
from tests.support.simulation.world import World


def run[W: World](scenario: Scenario[W], seeds: Iterable[int], steps: int, stop_at: int = 20) -> dict[int, Exception]:
    """Run the seeds and return the failures by seed."""
    with cached_builders():
        return asyncio.run(_run(scenario, seeds, steps, stop_at))


async def _run[W: World](scenario: Scenario[W], seeds: Iterable[int], steps: int, stop_at: int) -> dict[int, Exception]:
    broken: dict[int, Exception] = {}
    for seed in seeds:
        try:
            await run_seed(scenario, seed, steps)
        except Exception as error:
            broken[seed] = error
            if len(broken) >= stop_at:
                break
    return broken


def replay[W: World](scenario: Scenario[W], seed: int, steps: int) -> tuple[str, Exception | None]:
    """Run one seed with tracing, and return the trace and the failure, if any."""
    try:
        with cached_builders():
            world = asyncio.run(run_seed(scenario, seed, steps, tracing=True))
    except Exception as error:
        lines = getattr(error, "world").trace.lines  # noqa: B009 - set by run_seed
        return "\n".join(lines), error
    return "\n".join(world.trace.lines), None


@contextmanager
def cached_builders() -> Iterator[None]:
    """Cache built objects by their inputs. Templates are pure, and most reconciles change nothing.

    The results are shared and must never be modified in place, which a test checks.
    """
    original = Templates.render
    cache: dict[tuple[int, str, bytes], dict[str, Any]] = {}

    def render(self: Templates, name: str, /, **values: Any) -> dict[str, Any]:
        key = (id(self), name, msgspec.json.encode(values))
        if key not in cache:
            if len(cache) > 20_000:
                cache.clear()
            cache[key] = original(self, name, **values)
        return cache[key]

    Templates.render = render
    try:
        yield
    finally:
        Templates.render = original
