"""Under any sequence of edits and pod failures, the rules lose no shard and the cluster converges."""

from __future__ import annotations

from hypothesis import example, given, settings
from hypothesis import strategies as st

from tests.support.simulation.es.rule_model import RuleModel, Shard, holds_data

MAX_RECONCILES = 250


def converge(world: RuleModel, following_status: bool = False) -> None:
    """Reconcile until converged. With `following_status`, the user withdraws a downgrade that is refused."""
    for _ in range(MAX_RECONCILES):
        if following_status:
            world.follow_status()
        world.reconcile()
        world.pass_time()
        if world.converged():
            return
    raise AssertionError(f"did not converge: {world}")


def bootstrapped(masters: int = 3, data: int = 3) -> RuleModel:
    """Return a formed cluster with three shards of two copies each, and one shard without a replica."""
    world = RuleModel(masters, data)
    converge(world)
    nodes = [n for n in world.joined if holds_data(n)]
    world.shards = [Shard(2, [nodes[i % data], nodes[(i + 1) % data]]) for i in range(3)] + [Shard(1, [nodes[-1]])]
    return world


def test_new_cluster_converges() -> None:
    converge(RuleModel())


def test_scale_down_drains_nodes() -> None:
    world = bootstrapped(3, 4)
    world.masters = 1
    world.data = 2
    converge(world)


def test_rolling_restart_during_a_scale_up() -> None:
    world = bootstrapped(3, 2)
    world.template = 1
    world.masters = 5
    world.data = 4
    converge(world)


def test_impossible_drain_removes_no_node_and_can_be_reverted() -> None:
    world = bootstrapped(3, 2)
    world.data = 1
    for _ in range(20):
        world.reconcile()
        world.pass_time()
    assert world.replicas["c-es-d"] == 2
    world.data = 2
    converge(world)


def test_node_set_renamed_during_a_rolling_restart_hands_over_its_shards() -> None:
    """Restarting the nodes that are being removed would strand their shards (ECK #9732)."""
    world = bootstrapped(3, 3)
    world.template = 1
    for _ in range(3):
        world.reconcile()
        world.pass_time()
    world.data_set = "e"
    converge(world)


def test_upgrade_path_is_followed_while_pods_are_killed() -> None:
    world = bootstrapped(3, 3)
    for version in ("8.19.4", "9.2.4", "9.3.0"):
        world.version = version
        for turn in range(12):
            world.reconcile()
            world.pass_time()
            if turn % 4 == 1:
                world.pods.pop(sorted(world.pods)[turn % len(world.pods)])
        converge(world)
        assert {str(p.version) for p in world.pods.values()} == {version}


edits = st.tuples(st.just("edit"), st.integers(1, 5), st.integers(2, 5), st.integers(0, 3))
renames = st.tuples(st.just("rename"), st.sampled_from("de"))
versions = st.tuples(st.just("version"), st.sampled_from(["8.18.0", "8.19.0", "8.19.4", "9.2.4", "9.3.0"]))
reconciles = st.tuples(st.just("reconcile"), st.none() | st.integers(0, 9))
kills = st.tuples(st.just("kill"), st.integers(0, 9))
ticks = st.tuples(st.just("tick"))


@settings(max_examples=100, deadline=None)
# Nodes start on a version that is no longer in the spec.
@example([("rename", "e"), ("version", "8.19.4"), ("reconcile", None), ("rename", "d"), ("version", "8.18.0")])
# All master pods die before the cluster UUID is recorded.
@example([("kill", 0), ("edit", 1, 2, 0), ("kill", 2), ("kill", 2), ("kill", 2)])
@given(st.lists(st.one_of(edits, renames, versions, reconciles, reconciles, kills, ticks, ticks), max_size=40))
def test_any_order_of_edits_pod_kills_and_interrupted_reconciles(events: list[tuple[object, ...]]) -> None:
    world = bootstrapped()
    for event in events:
        match event:
            case ("edit", int(masters), int(data), int(template)):
                world.masters = masters
                world.data = data
                world.template = template
            case ("rename", str(name)):
                world.data_set = name
            case ("version", str(version)):
                world.version = version
            case ("reconcile", cut):
                world.reconcile(cut if isinstance(cut, int) else None)
            case ("kill", int(which)) if world.pods:
                world.pods.pop(sorted(world.pods)[which % len(world.pods)])
            case _:
                world.pass_time()
    converge(world, following_status=True)
