"""One seed: a cluster is made, things happen to it, and then it must come to rest as it was asked for."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Generic, TypeVar

from tests.support.simulation.invariants import Broken
from tests.support.simulation.world import World

PATIENCE = 1000  # rounds until everything must be as wanted
AT_REST = 70.0  # seconds without a write after which it is at rest: more than two looks at its health
TOO_LATE = 7200.0  # seconds of the world

W = TypeVar("W", bound=World)


@dataclass(frozen=True)
class Course(Generic[W]):
    """The world of one application, and all that can happen in it."""

    name: str
    world: Callable[[int, bool], W]
    """Made from a seed; and whether its story is told."""
    unwanted: Callable[[W], str]
    """What differs from what was asked for; empty when all is as wanted."""
    mend: Callable[[W], None]
    """The faults stop: what was broken of the application is mended, but for data that is gone."""
    faults: Mapping[Callable[[W], None], int]
    """What happens, and how often. Each takes the world and does one thing, or nothing."""
    sudden: Sequence[Callable[[W], None]]
    """What may happen between two steps of one look."""
    heed: Callable[[W], None] = lambda world: None
    """Once the faults have stopped a person reads what the status says, and does it."""


async def play(course: Course[W], seed: int, steps: int, told: bool = False) -> W:
    """Run one seed to its end. Raises Broken; the world that it happened in is in `world` of the exception."""
    world = course.world(seed, told)
    try:
        with world.connected():
            if world.rng.random() < 0.8:
                await rest(course, world)
                world.judge.rested = True
            world.interlude = world.operator.interlude = lambda: interlude(course, world)
            for _ in range(steps):
                await _step(course, world)
            end_of_faults(course, world)
            await rest(course, world)
    except Exception as error:
        error.world = world
        raise
    return world


async def _step(course: Course[W], world: W) -> None:
    rng = world.rng
    chance = rng.random()
    if chance < 0.40:
        world.pass_time(rng.choice((0.5, 1.0, 2.0, 5.0, 15.0)))
        if world.formed and rng.random() < 0.7:
            world.write()
    elif chance < 0.72:
        await world.look(late=rng.choice((0.0, 0.0, 0.3, 0.8)))
    elif chance < 0.74:
        _long_night(world)
    else:
        (fault,) = rng.choices(list(course.faults), list(course.faults.values()))
        fault(world)


def _long_night(world: World) -> None:
    """Minutes in which the operator is away."""
    world.story.say("   the operator is away for minutes")
    for _ in range(world.rng.randint(4, 10)):
        world.pass_time(40.0)


def interlude(course: Course[W], world: W) -> None:
    """A moment passes, and something may happen in it; or the operator is frozen for a while, and much happens."""
    frozen = world.rng.random() < 0.3
    if frozen:
        world.story.say("!! the operator is frozen between two steps")
    for _ in range(4 if frozen else 1):
        world.pass_time(8.0 if frozen else 1.0)
        if world.rng.random() < 0.7:
            world.rng.choice(course.sudden)(world)


def end_of_faults(course: Course[W], world: W) -> None:
    """Nothing befalls the world any more, and what was broken is mended, but for data that is gone."""
    world.story.say("-- from here on nothing happens to it any more")
    for node in world.kubernetes.nodes.values():
        node.ready, node.cordoned, node.isolated, node.unseen = True, False, False, False
    world.gate.failing, world.gate.killed_in, world.absent = 0.0, None, 0
    world.interlude = world.operator.interlude = None
    world.kubernetes.images.clear()
    course.mend(world)
    if world.spec.get("paused"):
        world.wish(paused=False)


async def rest(course: Course[W], world: W) -> None:
    """Let it come to rest: looks only when something calls for one, and time that passes."""
    quiet_since, writes = world.api.now, world.gate.writes
    end = world.api.now + TOO_LATE
    for _ in range(PATIENCE):
        for resource in world.trade.watched:
            world.operator.catch_up(resource)
        if world.operator.wants_to_look():
            await world.look()
            course.heed(world)
        if world.gate.writes != writes or course.unwanted(world):
            quiet_since, writes = world.api.now, world.gate.writes
        elif world.api.now - quiet_since > AT_REST:
            return
        if world.api.now > end:
            break
        world.pass_time(_until_something(world))
    raise Broken(f"it does not come to rest: {course.unwanted(world)}")


def _until_something(world: World) -> float:
    """Seconds that can be passed over: none of what could happen happens before."""
    if world.operator.awake:
        return 1.0
    due = world.operator.due - world.api.now
    return min(max(due, 1.0), 10.0)
