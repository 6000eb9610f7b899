"""Runs one seed: create a cluster, inject faults, and require that it converges to its spec."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace

from tests.support.simulation.invariants import InvariantViolation
from tests.support.simulation.world import World

MAX_ROUNDS = 1000  # until the cluster must have converged
QUIET_SECONDS = 70.0  # without a write; longer than two periodic health checks
TIMEOUT_SECONDS = 7200.0  # simulated time


@dataclass(frozen=True)
class Scenario[W: World]:
    """The world of one application and the faults that can occur in it."""

    name: str
    world: Callable[[int, bool], W]
    """Creates the world from a seed and a flag that enables tracing."""
    divergence: Callable[[W], str]
    """Returns how the cluster differs from its spec, or an empty string."""
    clear_faults: Callable[[W], None]
    """Ends the application's faults. Lost data stays lost."""
    faults: Mapping[Callable[[W], None], int]
    """The faults with their weights. Each takes the world and may do nothing."""
    mid_reconcile_faults: Sequence[Callable[[W], None]]
    """The faults that may occur between two steps of a reconcile."""
    follow_status: Callable[[W], None] = lambda world: None
    """Takes the manual action that the status asks for, after the faults have ended."""

    def focused(self, *faults: str) -> Scenario[W]:
        """Return the scenario with only these faults between reconciles, or unchanged if none is named."""
        by_name = {fault.__name__: fault for fault in self.faults}
        return replace(self, faults={by_name[name]: 1 for name in faults}) if faults else self


async def run_seed[W: World](scenario: Scenario[W], seed: int, steps: int, tracing: bool = False) -> W:
    """Run one seed. Raises InvariantViolation, with the world in the exception's `world` attribute."""
    world = scenario.world(seed, tracing)
    try:
        with world.connected():
            if world.rng.random() < 0.8:
                await converge(scenario, world)
                world.checker.converged_once = True
            world.interlude = world.operator.interlude = lambda: interlude(scenario, world)
            for _ in range(steps):
                await _step(scenario, world)
            end_of_faults(scenario, world)
            await converge(scenario, world)
    except Exception as error:
        error.world = world
        raise
    return world


async def _step[W: World](scenario: Scenario[W], world: W) -> None:
    rng = world.rng
    chance = rng.random()
    if chance < 0.40:
        world.pass_time(rng.choice((0.5, 1.0, 2.0, 5.0, 15.0)))
        if world.formed and rng.random() < 0.7:
            world.write()
    elif chance < 0.72:
        await world.reconcile(late=rng.choice((0.0, 0.0, 0.3, 0.8)))
    elif chance < 0.74:
        _operator_outage(world)
    else:
        (fault,) = rng.choices(list(scenario.faults), list(scenario.faults.values()))
        fault(world)


def _operator_outage(world: World) -> None:
    """Let several minutes pass without the operator."""
    world.trace.log("   the operator is down for minutes")
    for _ in range(world.rng.randint(4, 10)):
        world.pass_time(40.0)


def interlude[W: World](scenario: Scenario[W], world: W) -> None:
    """Pass time between two steps: a moment with at most one fault, or a long operator freeze with several."""
    frozen = world.rng.random() < 0.3
    if frozen:
        world.trace.log("!! the operator is frozen between two steps")
    for _ in range(4 if frozen else 1):
        world.pass_time(8.0 if frozen else 1.0)
        if world.rng.random() < 0.7:
            world.rng.choice(scenario.mid_reconcile_faults)(world)


def end_of_faults[W: World](scenario: Scenario[W], world: W) -> None:
    """Stop injecting faults and revert the active ones. Lost data stays lost."""
    world.trace.log("-- no more faults from here on")
    for node in world.kubernetes.stopped_nodes:
        world.kubernetes.node_up(node)
    for node in world.kubernetes.nodes.values():
        world.kubernetes.cordon(node, False)
        node.isolated = False
        node.unreachable = False
    world.gate.failing = 0.0
    world.gate.killed_in = None
    world.absent = 0
    world.interlude = world.operator.interlude = None
    world.kubernetes.images.clear()
    scenario.clear_faults(world)
    if world.spec.get("paused"):
        world.edit_spec(paused=False)


async def converge[W: World](scenario: Scenario[W], world: W) -> None:
    """Advance time, reconciling only when triggered, until the cluster has converged."""
    quiet_since = world.api.now
    writes = world.gate.writes
    end = world.api.now + TIMEOUT_SECONDS
    for _ in range(MAX_ROUNDS):
        if await world.reconcile_if_due():
            scenario.follow_status(world)
        if world.gate.writes != writes or scenario.divergence(world):
            quiet_since = world.api.now
            writes = world.gate.writes
        elif world.api.now - quiet_since > QUIET_SECONDS:
            return
        if world.api.now > end:
            break
        world.pass_time(_seconds_to_next_event(world))
    raise InvariantViolation(f"the cluster does not converge: {scenario.divergence(world)}")


def _seconds_to_next_event(world: World) -> float:
    """Return the seconds that can be skipped before anything can happen."""
    if world.operator.reconcile_due():
        return 1.0
    due = world.operator.due - world.api.now
    return min(max(due, 1.0), 10.0)
