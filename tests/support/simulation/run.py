"""Many seeds, quickly."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

import msgspec

from common.workload.templates import Templates
from tests.support.simulation.play import Course, W, play


def run(course: Course[W], seeds: Iterable[int], steps: int, stop_at: int = 20) -> dict[int, Exception]:
    """Play these seeds; returns what broke, by seed."""
    with remembering_objects():
        return asyncio.run(_run(course, seeds, steps, stop_at))


async def _run(course: Course[W], seeds: Iterable[int], steps: int, stop_at: int) -> dict[int, Exception]:
    broken: dict[int, Exception] = {}
    for seed in seeds:
        try:
            await play(course, seed, steps)
        except Exception as error:
            broken[seed] = error
            if len(broken) >= stop_at:
                break
    return broken


def replay(course: Course[W], seed: int, steps: int) -> tuple[str, Exception | None]:
    """Play one seed with its story; returns that, and what broke."""
    try:
        with remembering_objects():
            world = asyncio.run(play(course, seed, steps, told=True))
    except Exception as error:
        lines = getattr(error, "world").story.lines  # noqa: B009 - added on the way
        return "\n".join(lines), error
    return "\n".join(world.story.lines), None


@contextmanager
def remembering_objects() -> Iterator[None]:
    """Build each object once for the same values: a template is a function of them, and most looks change nothing.

    What comes out is shared, so it must never be changed in place; `test_world.py` looks that it is not.
    """
    original = Templates.render
    made: dict[tuple[int, str, bytes], dict[str, Any]] = {}

    def render(self: Templates, name: str, /, **values: Any) -> dict[str, Any]:
        key = (id(self), name, msgspec.json.encode(values))
        if key not in made:
            if len(made) > 20_000:
                made.clear()
            made[key] = original(self, name, **values)
        return made[key]

    Templates.render = render
    try:
        yield
    finally:
        Templates.render = original
