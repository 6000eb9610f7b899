"""Whatever is asked for and whatever dies, no shard is lost by the operator's hand and the cluster settles."""

from __future__ import annotations

from hypothesis import example, given, settings
from hypothesis import strategies as st

from tests.support.es.rule_model import Shard, Simulation, holds_data

LONG_ENOUGH = 250  # looks


def settle(world: Simulation, heeding: bool = False) -> None:
    """Where somebody heeds what is said, nodes may have started on a newer version than they ask for by now."""
    for _ in range(LONG_ENOUGH):
        if heeding:
            world.heed()
        world.look()
        world.pass_time()
        if world.settled():
            return
    raise AssertionError(f"did not settle: {world}")


def born(masters: int = 3, data: int = 3) -> Simulation:
    """A cluster that has formed and holds three shards of two copies, and one without a replica."""
    world = Simulation(masters, data)
    settle(world)
    nodes = [n for n in world.joined if holds_data(n)]
    world.shards = [Shard(2, [nodes[i % data], nodes[(i + 1) % data]]) for i in range(3)] + [Shard(1, [nodes[-1]])]
    return world


def test_a_new_cluster_settles() -> None:
    settle(Simulation())


def test_it_shrinks_by_draining() -> None:
    world = born(3, 4)
    world.masters, world.data = 1, 2
    settle(world)


def test_it_rolls_while_it_is_resized() -> None:
    world = born(3, 2)
    world.template, world.masters, world.data = 1, 5, 4
    settle(world)


def test_a_drain_that_cannot_end_is_no_harm_and_ends_with_the_edit() -> None:
    world = born(3, 2)
    world.data = 1
    for _ in range(20):
        world.look()
        world.pass_time()
    assert world.replicas["c-es-d"] == 2
    world.data = 2
    settle(world)


def test_a_node_set_that_is_renamed_during_a_roll_hands_its_shards_over() -> None:
    """As the new one; a restart of what is leaving would strand them (ECK #9732)."""
    world = born(3, 3)
    world.template = 1
    for _ in range(3):
        world.look()
        world.pass_time()
    world.holders = "e"
    settle(world)


def test_it_walks_the_rungs_whatever_dies_on_the_way() -> None:
    world = born(3, 3)
    for version in ("8.19.4", "9.2.4", "9.3.0"):
        world.version = version
        for turn in range(12):
            world.look()
            world.pass_time()
            if turn % 4 == 1:
                world.pods.pop(sorted(world.pods)[turn % len(world.pods)])
        settle(world)
        assert {str(p.version) for p in world.pods.values()} == {version}


edits = st.tuples(st.just("edit"), st.integers(1, 5), st.integers(2, 5), st.integers(0, 3))
renames = st.tuples(st.just("rename"), st.sampled_from("de"))
versions = st.tuples(st.just("version"), st.sampled_from(["8.18.0", "8.19.0", "8.19.4", "9.2.4", "9.3.0"]))
looks = st.tuples(st.just("look"), st.none() | st.integers(0, 9))
kills = st.tuples(st.just("kill"), st.integers(0, 9))
ticks = st.tuples(st.just("tick"))


@settings(max_examples=100, deadline=None)
# Nodes start on a version that is no longer asked for.
@example([("rename", "e"), ("version", "8.19.4"), ("look", None), ("rename", "d"), ("version", "8.18.0")])
@given(st.lists(st.one_of(edits, renames, versions, looks, looks, kills, ticks, ticks), max_size=40))
def test_any_order_of_edits_kills_and_cuts(happenings: list[tuple[object, ...]]) -> None:
    world = born()
    for happening in happenings:
        match happening:
            case ("edit", int(masters), int(data), int(template)):
                world.masters, world.data, world.template = masters, data, template
            case ("rename", str(name)):
                world.holders = name
            case ("version", str(version)):
                world.version = version
            case ("look", cut):
                world.look(cut if isinstance(cut, int) else None)
            case ("kill", int(which)) if world.pods:
                world.pods.pop(sorted(world.pods)[which % len(world.pods)])
            case _:
                world.pass_time()
    settle(world, heeding=True)
