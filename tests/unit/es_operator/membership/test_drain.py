"""Nodes are removed only when empty: first the shards, then the vote, the pod and the volume."""

import msgspec

from common.control.plan import Delete
from es_operator.analyze import analyze
from es_operator.cluster.calls import (
    ExcludeFromAllocation,
    ExcludeFromVoting,
    LowerReplicas,
    RestartNode,
)
from es_operator.cluster.elasticsearch import CLOSED, ShardCopy
from es_operator.cluster.observation import Observation
from es_operator.membership.scaling import desired_workloads
from es_operator.upgrade.rules import target_release
from es_operator.workload.observation import Pvc
from tests.support.es.observations import (
    NOW,
    asks_for,
    calls,
    copies,
    disk,
    emptying,
    health,
    next_calls,
    node_set,
    outdated,
    pod,
    replaced,
    running,
    spec_of,
    waits_for,
    with_cluster,
)
from tests.unit.es_operator.upgrade.test_rules import on

MASTERS = node_set("m", 3, roles=["master"])
DATA = node_set("d", 4, roles=["data"])
FULL = copies("i", "c-es-d-3", "c-es-d-0")


def shrinking(to: int = 3, placed: tuple[ShardCopy, ...] = (), excluded: str = "c-es-d-3") -> Observation:
    """Return four data nodes that are being scaled down, with these shard copies."""
    observed = asks_for(running(spec_of(MASTERS, DATA)), spec_of(MASTERS, {**DATA, "count": to}))
    return with_cluster(observed, copies=placed, settings=emptying(*excluded.split(",")) if excluded else {})


def test_shards_are_moved_first() -> None:
    observed = shrinking(placed=FULL, excluded="")
    assert next_calls(observed) == [ExcludeFromAllocation(("c-es-d-3",))]


def test_stateful_set_keeps_its_size_during_the_drain() -> None:
    observed = shrinking(placed=FULL)
    assert observed.version is not None
    sizes = {
        w["metadata"]["name"]: w["spec"]["replicas"] for w in desired_workloads(observed, target_release(observed))
    }
    assert sizes == {"c-es-m": 3, "c-es-d": 4}


def test_a_node_with_a_shard_stays() -> None:
    assert waits_for(shrinking(placed=FULL)) == "Draining"


def test_relocating_copy_still_counts() -> None:
    moving = copies("i", "c-es-d-3", state="RELOCATING")
    assert waits_for(shrinking(placed=moving)) == "Draining"


def test_relocation_target_is_not_removed() -> None:
    """On a node that was added and removed again, the shard would arrive just before its volume is deleted."""
    assert (
        waits_for(shrinking(placed=(ShardCopy("i", "0", "RELOCATING", "c-es-d-0", target="c-es-d-3"),))) == "Draining"
    )


def test_empty_node_is_removed() -> None:
    assert next_calls(shrinking(placed=copies("i", "c-es-d-0"))) == [
        LowerReplicas("c-es-d", "uid-c-es-d", "7", 3, ("c-es-d-3",))
    ]


def test_empty_data_nodes_are_removed_together_down_to_the_first_with_shards() -> None:
    excluded = "c-es-d-1,c-es-d-2,c-es-d-3"
    observed = shrinking(1, copies("i", "c-es-d-1"), excluded)
    assert next_calls(observed) == [LowerReplicas("c-es-d", "uid-c-es-d", "7", 2, ("c-es-d-3", "c-es-d-2"))]


def test_reverting_the_edit_cancels_the_drain() -> None:
    observed = with_cluster(running(spec_of(MASTERS, DATA)), settings=emptying("c-es-d-3"), copies=FULL)
    assert next_calls(observed) == [ExcludeFromAllocation(())]


def test_impossible_drain_is_not_started() -> None:
    """Three copies cannot be on two nodes."""
    held = copies("wide", "c-es-d-0", "c-es-d-1", "c-es-d-2")
    observed = shrinking(2, held, excluded="")
    assert waits_for(observed) == "DrainImpossible"
    assert "number_of_replicas to 1" in analyze(observed).reasons[0].message


def test_auto_expanding_replicas_do_not_block_a_drain() -> None:
    """Kibana's indices have a replica whenever there are two nodes, which would block scaling from two to one."""
    held = copies(".kibana_1", "c-es-d-0", "c-es-d-1", "c-es-d-2")
    observed = with_cluster(shrinking(2, held, excluded=""), min_copies={".kibana_1": 1})
    assert next_calls(observed) == [ExcludeFromAllocation(("c-es-d-2", "c-es-d-3"))]
    assert waits_for(with_cluster(observed, min_copies={".kibana_1": 3})) == "DrainImpossible"


def test_no_data_node_is_removed_while_an_unmovable_index_is_closed() -> None:
    """Before 7.2 closed indices are not tracked, so a node can appear empty while it holds the last copy."""
    observed = shrinking(placed=(*copies("i", "c-es-d-0"), ShardCopy("archive", "", CLOSED)))
    assert next_calls(observed) == [ExcludeFromAllocation(())]
    undone = with_cluster(observed, settings={})
    assert waits_for(undone) == "DrainImpossible"
    assert "archive" in analyze(undone).reasons[0].message
    masters = with_cluster(fewer_masters(2), copies=undone.cluster.copies if undone.cluster else None)
    assert next_calls(masters) == [ExcludeFromVoting("c-es-m-2")]


def test_drain_that_becomes_impossible_is_cancelled() -> None:
    held = copies("wide", "c-es-d-0", "c-es-d-1", "c-es-d-2")
    assert next_calls(shrinking(2, held, excluded="c-es-d-2,c-es-d-3")) == [ExcludeFromAllocation(())]


def test_no_room_below_the_watermark() -> None:
    observed = with_cluster(
        shrinking(placed=FULL, excluded=""),
        disks=(disk("c-es-d-3", used_by_shards=50), *(disk(f"c-es-d-{i}", used=80) for i in range(3))),
    )
    assert waits_for(observed) == "DrainImpossible"
    roomy = with_cluster(observed, disks=(disk("c-es-d-3", used_by_shards=50), disk("c-es-d-0", used=30)))
    assert next_calls(roomy) == [ExcludeFromAllocation(("c-es-d-3",))]


def test_started_drain_does_not_count_disk_space_twice() -> None:
    """A moving shard uses space on both nodes. Counting it twice would cancel the drain."""
    began = with_cluster(
        shrinking(placed=FULL, excluded=""),
        disks=(disk("c-es-d-3", used_by_shards=40), disk("c-es-d-0", used=40)),
    )
    assert next_calls(began) == [ExcludeFromAllocation(("c-es-d-3",))]
    half_way = with_cluster(
        shrinking(placed=FULL), disks=(disk("c-es-d-3", used_by_shards=40), disk("c-es-d-0", used=60))
    )
    assert waits_for(half_way) == "Draining"


def test_nodes_of_a_renamed_set_are_waited_for() -> None:
    """Otherwise the user would be told to drop replicas until the first new node joins."""
    renamed = asks_for(running(spec_of(MASTERS, DATA)), spec_of(MASTERS, {**DATA, "name": "hot"}))
    observed = with_cluster(renamed, copies=FULL)
    assert waits_for(observed) == "NodesStart"
    degraded = {c.type: c.status for c in analyze(observed).conditions}["Degraded"]
    assert degraded == "False"
    nowhere = pod("c-es-hot-0", "c-es-hot", ready=False, failure_reason="Unschedulable: no machine is large enough")
    assert waits_for(replaced(observed, pods=(*observed.pods, nowhere))) == "NodesMissing"


def test_drain_continues_while_a_target_restarts() -> None:
    """With two nodes left for two copies, restarting one of them must not send the moved shards back."""
    three = {**DATA, "count": 3}
    observed = asks_for(running(spec_of(MASTERS, three)), spec_of(MASTERS, {**DATA, "count": 2}))
    observed = with_cluster(observed, copies=copies("i", "c-es-d-2", "c-es-d-1"), settings=emptying("c-es-d-2"))
    assert observed.cluster is not None
    away = with_cluster(observed, nodes=tuple(n for n in observed.cluster.nodes if n.name != "c-es-d-0"))
    assert next_calls(away) == []
    for_long = tuple(msgspec.structs.replace(p, ready_since=NOW - 3600) for p in away.pods)
    assert next_calls(replaced(away, pods=for_long)) == [ExcludeFromAllocation(())], "the second copy needs a node"


def test_masters_gain_the_data_role_before_data_nodes_are_removed() -> None:
    """If one edit requests both, no node can take the shards until the masters have restarted."""
    both = node_set("m", 3, roles=["master", "data"])
    observed = asks_for(running(spec_of(MASTERS, DATA)), spec_of(both))
    observed = outdated(with_cluster(observed, copies=FULL), "c-es-m-0", "c-es-m-1", "c-es-m-2")
    assert next_calls(observed)[-1] == RestartNode("c-es-m-2", "uid-c-es-m-2")


def test_data_nodes_become_masters_before_masters_are_removed() -> None:
    """If one edit requests both, the last old master could otherwise never be removed."""
    observed = asks_for(running(spec_of(MASTERS, DATA)), spec_of({**DATA, "roles": ["master", "data"]}))
    observed = outdated(observed, *(f"c-es-d-{i}" for i in range(4)))
    assert next_calls(observed)[-1] == RestartNode("c-es-d-3", "uid-c-es-d-3")


def test_allocation_explanation_is_reported() -> None:
    observed = with_cluster(
        shrinking(placed=FULL), explanation="i[0] cannot move to any node; c-es-d-0: too many shards"
    )
    assert waits_for(observed) == "DrainStuck"
    assert "too many shards" in analyze(observed).reasons[0].message


def test_stuck_drain_waits_for_masters_to_restart_with_new_settings() -> None:
    """For example, a master that still has zone awareness allocates nothing to nodes without a zone."""
    stuck = with_cluster(shrinking(placed=FULL), explanation="i[0] cannot move to any node; …")
    restarts = outdated(stuck, "c-es-m-0", "c-es-m-1", "c-es-m-2")
    assert next_calls(restarts)[-1] == RestartNode("c-es-m-2", "uid-c-es-m-2")
    newer = spec_of(MASTERS, {**DATA, "count": 3}, version="8.19.4")
    requested = asks_for(restarts, newer)
    assert target_release(requested).version == restarts.version, "the upgrade waits for the drain"
    assert next_calls(requested) == next_calls(restarts)
    templates = tuple(msgspec.structs.replace(w, version=requested.version) for w in requested.workloads)
    assert waits_for(replaced(requested, workloads=templates)) == "DrainStuck", "the leaving node could not rejoin"


def test_leaving_elected_master_steps_down_when_its_drain_is_stuck() -> None:
    """It keeps its node set's old zones, so it would never allocate to the new nodes, which have none."""
    before = node_set("zoned", 3)
    desired = node_set("plain", 3)
    observed = asks_for(running(spec_of(before, desired)), spec_of(desired))
    going = tuple(n.name for n in observed.cluster.nodes if n.name.startswith("c-es-zoned")) if observed.cluster else ()
    stuck = with_cluster(
        observed, copies=copies("i", *going), settings=emptying(*going), explanation="i[0] cannot move to any node; …"
    )
    (elected,) = [n.name for n in stuck.cluster.nodes if n.elected] if stuck.cluster else [""]
    assert elected in going
    assert next_calls(stuck) == [ExcludeFromVoting(elected)]


def test_node_stays_while_the_master_still_lists_its_previous_identity() -> None:
    """Its role has changed since it lost its volume, so the stale entry wrongly suggests that it has no vote."""
    observed = shrinking()
    assert observed.cluster is not None
    (now,) = [n for n in observed.cluster.nodes if n.name == "c-es-d-3"]
    assert next_calls(observed) != []
    assert (
        next_calls(with_cluster(observed, nodes=(*observed.cluster.nodes, msgspec.structs.replace(now, node_id="x"))))
        == []
    )


def test_absent_node_is_not_removed_while_a_shard_is_missing() -> None:
    observed = shrinking(placed=copies("i", ""))
    assert observed.cluster is not None
    without = tuple(n for n in observed.cluster.nodes if n.name != "c-es-d-3")
    broken = pod("c-es-d-3", "c-es-d", ready=False, failure_reason="CrashLoopBackOff: ")
    observed = replaced(observed, pods=(*(p for p in observed.pods if p.name != "c-es-d-3"), broken))
    assert waits_for(with_cluster(observed, nodes=without, health=health("red"))) == "Red"


def test_no_data_node_is_removed_on_red_even_if_it_appears_empty() -> None:
    """It has just rejoined, and the master has not yet found the missing shard on its volume."""
    observed = with_cluster(shrinking(placed=copies("i", "")), health=health("red"))
    assert waits_for(observed) == "Red"


def test_restarting_node_is_waited_for_and_stays_excluded() -> None:
    observed = shrinking(placed=copies("i", "c-es-d-0"))
    assert observed.cluster is not None
    without = with_cluster(observed, nodes=tuple(n for n in observed.cluster.nodes if n.name != "c-es-d-3"))
    assert waits_for(without) == "Draining"
    broken = pod("c-es-d-3", "c-es-d", ready=False, failure_reason="CrashLoopBackOff: ")
    stuck = replaced(without, pods=(*(p for p in without.pods if p.name != "c-es-d-3"), broken))
    assert next_calls(stuck) == [LowerReplicas("c-es-d", "uid-c-es-d", "7", 3, ("c-es-d-3",))]


def test_node_whose_pod_was_never_admitted_is_removed() -> None:
    """With a quota of three pods, scaling from four back to three must not wait for the fourth."""
    observed = shrinking(placed=copies("i", "c-es-d-0"), excluded="")
    assert observed.cluster is not None
    away = tuple(n for n in observed.cluster.nodes if n.name != "c-es-d-3")
    unmade = with_cluster(replaced(observed, pods=tuple(p for p in observed.pods if p.name != "c-es-d-3")), nodes=away)
    claim = Pvc(name="data-c-es-d-3", uid="u", node="c-es-d-3", waits=True)
    assert next_calls(replaced(unmade, claims=(claim,))) == [
        LowerReplicas("c-es-d", "uid-c-es-d", "7", 3, ("c-es-d-3",))
    ]
    between_two_pods = replaced(unmade, claims=(msgspec.structs.replace(claim, capacity=1, waits=False),))
    assert waits_for(between_two_pods) == "Draining"


def test_a_master_that_cannot_start_loses_its_vote_too() -> None:
    observed = fewer_masters(2)
    assert observed.cluster is not None
    broken = pod("c-es-m-2", "c-es-m", ready=False, failure_reason="CrashLoopBackOff: ")
    away = tuple(n for n in observed.cluster.nodes if n.name != "c-es-m-2")
    stuck = replaced(
        with_cluster(observed, nodes=away), pods=(*(p for p in observed.pods if p.name != "c-es-m-2"), broken)
    )
    assert next_calls(stuck) == [ExcludeFromVoting("c-es-m-2")]


def test_nothing_is_removed_while_a_pod_is_terminating() -> None:
    observed = shrinking(placed=())
    pods = tuple(p if p.name != "c-es-d-2" else pod(p.name, p.group, terminating=True) for p in observed.pods)
    assert waits_for(replaced(observed, pods=pods)) == "WaitingForPodToGo"


def fewer_masters(to: int, **changes: object) -> Observation:
    data = node_set("d", 2, roles=["data"])
    observed = asks_for(running(spec_of(MASTERS, data)), spec_of({**MASTERS, "count": to}, data))
    return with_cluster(observed, **changes) if changes else observed


def test_lost_master_is_removed_before_others_become_masters() -> None:
    """The others restart only when no node is missing."""
    both = node_set("a", 3, roles=["master", "data"])
    before = running(spec_of(both, node_set("b", 2, roles=["data"])))
    observed = asks_for(before, spec_of({**both, "count": 2}, node_set("b", 2, roles=["master", "data"])))
    assert observed.cluster is not None
    there = tuple(n for n in observed.cluster.nodes if n.name != "c-es-a-2")
    pods = tuple(
        msgspec.structs.replace(p, ready=False, failure_reason="Unschedulable") if p.name == "c-es-a-2" else p
        for p in observed.pods
    )
    observed = outdated(with_cluster(replaced(observed, pods=pods), nodes=there), "c-es-b-0", "c-es-b-1")
    assert next_calls(observed) == [ExcludeFromVoting("c-es-a-2")]


def test_lost_data_node_does_not_cause_a_master_to_be_removed() -> None:
    wide = node_set("d", 3, roles=["master", "data"])
    before = running(spec_of(MASTERS, {**DATA, "count": 3}, node_set("z", 2, roles=["data"])))
    observed = asks_for(before, spec_of(wide, node_set("z", 1, roles=["data"])))
    assert observed.cluster is not None
    there = tuple(n for n in observed.cluster.nodes if n.name != "c-es-z-1")
    pods = tuple(
        msgspec.structs.replace(p, ready=False, failure_reason="Unschedulable") if p.name == "c-es-z-1" else p
        for p in observed.pods
    )
    observed = outdated(with_cluster(replaced(observed, pods=pods), nodes=there), *(f"c-es-d-{i}" for i in range(3)))
    (call,) = next_calls(observed)
    assert isinstance(call, LowerReplicas)
    assert call.nodes == ("c-es-z-1",)


def test_removed_node_set_is_deleted_once_empty() -> None:
    observed = asks_for(running(spec_of(node_set(), DATA)), spec_of(node_set()))
    all_of_it = tuple(f"c-es-d-{i}" for i in range(4))
    assert next_calls(with_cluster(observed, copies=FULL)) == [ExcludeFromAllocation(all_of_it)]
    left = running(spec_of(node_set()))
    empty = tuple(msgspec.structs.replace(w, replicas=0) for w in observed.workloads if w.name == "c-es-d")
    plan = analyze(replaced(left, workloads=(*left.workloads, *empty)))
    assert calls(plan) == []
    assert [s.action.name for s in plan.steps if isinstance(s.action, Delete)] == ["c-es-d"]


def test_a_leaving_node_that_is_newer_than_the_rest_waits_for_their_upgrade() -> None:
    """Shards never move from a newer node to an older one, so the upgrade must not wait for the drain."""
    desired = spec_of(MASTERS, {**DATA, "count": 3}, version="8.19.4")
    observed = asks_for(outdated(shrinking(placed=FULL), "c-es-d-0", "c-es-d-1", "c-es-d-2"), desired)
    assert waits_for(observed) == "Draining"
    assert next_calls(on(observed, "8.19.4", "c-es-d-3"))[-1] == RestartNode("c-es-d-2", "uid-c-es-d-2")


def test_leaving_node_that_stays_pending_without_an_error_is_removed() -> None:
    """The kubelet reports a volume that cannot be mounted only in events, and no edit reaches a removed node set."""
    observed = shrinking()
    observed = with_cluster(observed, nodes=observed.cluster.nodes[:-1])
    for age, removed in ((10, []), (3600, [LowerReplicas])):
        pending = pod("c-es-d-3", "c-es-d", ready=False, started=False, created=NOW - age)
        waiting = replaced(observed, pods=(*observed.pods[:-1], pending))
        assert [type(call) for call in next_calls(waiting)] == removed
    assert waits_for(with_cluster(waiting, health=health("red"))) == "Red"
