"""Saves worlds that many tests start from, because creating a cluster takes most of a short test's time."""

from __future__ import annotations

import pickle
from collections.abc import Awaitable, Callable, Hashable

from tests.support.simulation.world import World

_SAVED: dict[Hashable, World] = {}


async def restored[W: World](key: Hashable, build: Callable[[], Awaitable[W]], seed: int) -> W:
    """Return a copy, with a new seed, of the world that `build` makes once for each key."""
    if key not in _SAVED:
        _SAVED[key] = await build()
    world = copy_of(_SAVED[key])
    world.rng.seed(seed)
    return world


def copy_of[W: World](original: W) -> W:
    """Return an independent world with a new operator process.

    Unlike deepcopy, pickle refuses a closure, which would still refer to the original.
    """
    operator = vars(original).pop("operator")
    try:
        world = pickle.loads(pickle.dumps(original))
    finally:
        original.operator = operator
    world.operator = world.new_operator()
    return world
