"""Nodes go only when they are empty: shards, then the vote, then the pod, then the volume."""

import msgspec

from common.control.plan import Delete
from es_operator.analyze import analyze
from es_operator.calls import (
    ClearVotingExclusions,
    ExcludeFromAllocation,
    ExcludeFromVoting,
    LowerReplicas,
    RestartNode,
    SetMinimumMasters,
)
from es_operator.objects import workloads
from es_operator.observation import CLOSED, Claim, Copy, Observation
from es_operator.rules.upgrade import release
from es_operator.votes import Votes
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
from tests.unit.es_operator.test_upgrade import on

MASTERS, DATA = node_set("m", 3, roles=["master"]), node_set("d", 4, roles=["data"])
FULL = copies("i", "c-es-d-3", "c-es-d-0")


def shrinking(to: int = 3, held: tuple[Copy, ...] = (), excluded: str = "c-es-d-3") -> Observation:
    """Four data nodes of which fewer are wanted; `held` is where shards are."""
    seen = asks_for(running(spec_of(MASTERS, DATA)), spec_of(MASTERS, {**DATA, "count": to}))
    return with_cluster(seen, copies=held, settings=emptying(*excluded.split(",")) if excluded else {})


def test_first_its_shards_are_sent_away() -> None:
    seen = shrinking(held=FULL, excluded="")
    assert next_calls(seen) == [ExcludeFromAllocation(("c-es-d-3",))]


def test_the_stateful_set_keeps_its_size_meanwhile() -> None:
    seen = shrinking(held=FULL)
    assert seen.version is not None
    sizes = {w["metadata"]["name"]: w["spec"]["replicas"] for w in workloads(seen, release(seen))}
    assert sizes == {"c-es-m": 3, "c-es-d": 4}


def test_a_node_with_a_shard_stays() -> None:
    assert waits_for(shrinking(held=FULL)) == "Draining"


def test_a_copy_on_its_way_still_counts() -> None:
    moving = copies("i", "c-es-d-3", state="RELOCATING")
    assert waits_for(shrinking(held=moving)) == "Draining"


def test_a_node_that_a_shard_moves_to_stays() -> None:
    """Of one just added and given up again: the shard would arrive right before the pod and its volume go."""
    assert waits_for(shrinking(held=(Copy("i", "0", "RELOCATING", "c-es-d-0", target="c-es-d-3"),))) == "Draining"


def test_an_empty_node_goes() -> None:
    assert next_calls(shrinking(held=copies("i", "c-es-d-0"))) == [
        LowerReplicas("c-es-d", "uid-c-es-d", "7", 3, ("c-es-d-3",))
    ]


def test_empty_data_nodes_go_together_and_never_past_one_that_is_not() -> None:
    excluded = "c-es-d-1,c-es-d-2,c-es-d-3"
    seen = shrinking(1, copies("i", "c-es-d-1"), excluded)
    assert next_calls(seen) == [LowerReplicas("c-es-d", "uid-c-es-d", "7", 2, ("c-es-d-3", "c-es-d-2"))]


def test_taking_the_edit_back_ends_the_drain() -> None:
    seen = with_cluster(running(spec_of(MASTERS, DATA)), settings=emptying("c-es-d-3"), copies=FULL)
    assert next_calls(seen) == [ExcludeFromAllocation(())]


def test_a_drain_that_cannot_end_is_not_begun() -> None:
    """Three copies cannot be on two nodes."""
    held = copies("wide", "c-es-d-0", "c-es-d-1", "c-es-d-2")
    seen = shrinking(2, held, excluded="")
    assert waits_for(seen) == "DrainImpossible"
    assert "number_of_replicas to 1" in analyze(seen).reasons[0].message


def test_replicas_that_follow_the_number_of_nodes_are_in_nobodys_way() -> None:
    """Of Kibana's indices each has one as soon as there are two nodes: two never became one."""
    held = copies(".kibana_1", "c-es-d-0", "c-es-d-1", "c-es-d-2")
    seen = with_cluster(shrinking(2, held, excluded=""), least_copies={".kibana_1": 1})
    assert next_calls(seen) == [ExcludeFromAllocation(("c-es-d-2", "c-es-d-3"))]
    assert waits_for(with_cluster(seen, least_copies={".kibana_1": 3})) == "DrainImpossible"


def test_no_node_with_data_goes_while_an_index_is_closed_that_is_not_moved() -> None:
    """Before 7.2 nobody looks after closed indices: the node seems empty, and its volume had the last copy."""
    seen = shrinking(held=(*copies("i", "c-es-d-0"), Copy("archive", "", CLOSED)))
    assert next_calls(seen) == [ExcludeFromAllocation(())]
    undone = with_cluster(seen, settings={})
    assert waits_for(undone) == "DrainImpossible"
    assert "archive" in analyze(undone).reasons[0].message
    masters = with_cluster(fewer_masters(2), copies=undone.cluster.copies if undone.cluster else None)
    assert next_calls(masters) == [ExcludeFromVoting("c-es-m-2")]


def test_a_drain_that_turned_out_to_be_impossible_is_undone() -> None:
    held = copies("wide", "c-es-d-0", "c-es-d-1", "c-es-d-2")
    assert next_calls(shrinking(2, held, excluded="c-es-d-2,c-es-d-3")) == [ExcludeFromAllocation(())]


def test_no_room_below_the_watermark() -> None:
    seen = with_cluster(
        shrinking(held=FULL, excluded=""),
        disks=(disk("c-es-d-3", used_by_shards=50), *(disk(f"c-es-d-{i}", used=80) for i in range(3))),
    )
    assert waits_for(seen) == "DrainImpossible"
    roomy = with_cluster(seen, disks=(disk("c-es-d-3", used_by_shards=50), disk("c-es-d-0", used=30)))
    assert next_calls(roomy) == [ExcludeFromAllocation(("c-es-d-3",))]


def test_a_drain_that_has_begun_needs_no_room_twice() -> None:
    """What had arrived took room on the one side and counted as still to move on the other: all of it went back."""
    began = with_cluster(
        shrinking(held=FULL, excluded=""),
        disks=(disk("c-es-d-3", used_by_shards=40), disk("c-es-d-0", used=40)),
    )
    assert next_calls(began) == [ExcludeFromAllocation(("c-es-d-3",))]
    half_way = with_cluster(
        shrinking(held=FULL), disks=(disk("c-es-d-3", used_by_shards=40), disk("c-es-d-0", used=60))
    )
    assert waits_for(half_way) == "Draining"


def test_nodes_of_a_renamed_set_are_waited_for() -> None:
    """Until the first had joined, people were told to do without replicas."""
    renamed = asks_for(running(spec_of(MASTERS, DATA)), spec_of(MASTERS, {**DATA, "name": "hot"}))
    seen = with_cluster(renamed, copies=FULL)
    assert waits_for(seen) == "NodesStart"
    degraded = {c.type: c.status for c in analyze(seen).conditions}["Degraded"]
    assert degraded == "False"
    nowhere = pod("c-es-hot-0", "c-es-hot", ready=False, trouble="Unschedulable: no machine is large enough")
    assert waits_for(replaced(seen, pods=(*seen.pods, nowhere))) == "NodesMissing"


def test_a_drain_goes_on_while_one_that_takes_the_shards_restarts() -> None:
    """Two of three stay, for indices with two copies: all that had moved went back when one of them restarted."""
    three = {**DATA, "count": 3}
    seen = asks_for(running(spec_of(MASTERS, three)), spec_of(MASTERS, {**DATA, "count": 2}))
    seen = with_cluster(seen, copies=copies("i", "c-es-d-2", "c-es-d-1"), settings=emptying("c-es-d-2"))
    assert seen.cluster is not None
    away = with_cluster(seen, nodes=tuple(n for n in seen.cluster.nodes if n.name != "c-es-d-0"))
    assert next_calls(away) == []
    for_long = tuple(msgspec.structs.replace(p, ready_since=NOW - 3600) for p in away.pods)
    assert next_calls(replaced(away, pods=for_long)) == [ExcludeFromAllocation(())], "a second copy needs a place"


def test_masters_that_are_to_hold_data_restart_before_the_data_nodes_can_go() -> None:
    """Both were asked for at once. No node was left that could take the shards, and none got the role."""
    both = node_set("m", 3, roles=["master", "data"])
    seen = asks_for(running(spec_of(MASTERS, DATA)), spec_of(both))
    seen = outdated(with_cluster(seen, copies=FULL), "c-es-m-0", "c-es-m-1", "c-es-m-2")
    assert next_calls(seen)[-1] == RestartNode("c-es-m-2", "uid-c-es-m-2")


def test_data_nodes_that_are_to_be_masters_restart_before_the_masters_can_go() -> None:
    """Both were asked for at once. All masters but one went, and that one could never go."""
    seen = asks_for(running(spec_of(MASTERS, DATA)), spec_of({**DATA, "roles": ["master", "data"]}))
    seen = outdated(seen, *(f"c-es-d-{i}" for i in range(4)))
    assert next_calls(seen)[-1] == RestartNode("c-es-d-3", "uid-c-es-d-3")


def test_what_elasticsearch_says_of_a_shard_that_stays_is_passed_on() -> None:
    seen = with_cluster(shrinking(held=FULL), explanation="i[0] may go nowhere; c-es-d-0: too many shards")
    assert waits_for(seen) == "DrainStuck"
    assert "too many shards" in analyze(seen).reasons[0].message


def test_a_drain_that_is_stuck_waits_for_masters_that_have_other_settings_to_read() -> None:
    """Such as that copies are spread over zones no more: nodes without a zone got no shard, for ever."""
    stuck = with_cluster(shrinking(held=FULL), explanation="i[0] may go nowhere; …")
    restarts = outdated(stuck, "c-es-m-0", "c-es-m-1", "c-es-m-2")
    assert next_calls(restarts)[-1] == RestartNode("c-es-m-2", "uid-c-es-m-2")
    newer = spec_of(MASTERS, {**DATA, "count": 3}, version="8.19.4")
    assert waits_for(asks_for(restarts, newer)) == "DrainStuck", "the node that leaves would be shut out"


def test_an_elected_master_that_is_to_go_hands_over_when_its_drain_is_stuck() -> None:
    """It knows the zones that its node set had, for ever: the new nodes, which have none, got no shard."""
    before, wanted = node_set("zoned", 3), node_set("plain", 3)
    seen = asks_for(running(spec_of(before, wanted)), spec_of(wanted))
    going = tuple(n.name for n in seen.cluster.nodes if n.name.startswith("c-es-zoned")) if seen.cluster else ()
    stuck = with_cluster(
        seen, copies=copies("i", *going), settings=emptying(*going), explanation="i[0] may go nowhere; …"
    )
    (elected,) = [n.name for n in stuck.cluster.nodes if n.elected] if stuck.cluster else [""]
    assert elected in going
    assert next_calls(stuck) == [ExcludeFromVoting(elected)]


def test_a_node_stays_while_the_master_still_knows_what_it_was_before_it_lost_its_volume() -> None:
    """Its node set had got another role since: by the node of the same name that was gone, it had no vote."""
    seen = shrinking()
    assert seen.cluster is not None
    (now,) = [n for n in seen.cluster.nodes if n.name == "c-es-d-3"]
    assert next_calls(seen) != []
    assert next_calls(with_cluster(seen, nodes=(*seen.cluster.nodes, msgspec.structs.replace(now, node_id="x")))) == []


def test_an_absent_node_does_not_go_while_a_shard_is_missing() -> None:
    seen = shrinking(held=copies("i", ""))
    assert seen.cluster is not None
    without = tuple(n for n in seen.cluster.nodes if n.name != "c-es-d-3")
    broken = pod("c-es-d-3", "c-es-d", ready=False, trouble="CrashLoopBackOff: ")
    seen = replaced(seen, pods=(*(p for p in seen.pods if p.name != "c-es-d-3"), broken))
    assert waits_for(with_cluster(seen, nodes=without, health=health("red"))) == "Red"


def test_on_red_no_data_node_goes_though_it_seems_empty() -> None:
    """It has just come back, and the master has yet to find on its volume what is missing."""
    seen = with_cluster(shrinking(held=copies("i", "")), health=health("red"))
    assert waits_for(seen) == "Red"


def test_a_node_that_restarts_is_waited_for_and_stays_on_the_list() -> None:
    seen = shrinking(held=copies("i", "c-es-d-0"))
    assert seen.cluster is not None
    without = with_cluster(seen, nodes=tuple(n for n in seen.cluster.nodes if n.name != "c-es-d-3"))
    assert waits_for(without) == "Draining"
    broken = pod("c-es-d-3", "c-es-d", ready=False, trouble="CrashLoopBackOff: ")
    stuck = replaced(without, pods=(*(p for p in without.pods if p.name != "c-es-d-3"), broken))
    assert next_calls(stuck) == [LowerReplicas("c-es-d", "uid-c-es-d", "7", 3, ("c-es-d-3",))]


def test_a_node_whose_pod_was_never_let_in_goes() -> None:
    """Where a quota allows three pods, four that became three again stayed four, and waited for the fourth."""
    seen = shrinking(held=copies("i", "c-es-d-0"), excluded="")
    assert seen.cluster is not None
    away = tuple(n for n in seen.cluster.nodes if n.name != "c-es-d-3")
    unmade = with_cluster(replaced(seen, pods=tuple(p for p in seen.pods if p.name != "c-es-d-3")), nodes=away)
    claim = Claim(name="data-c-es-d-3", uid="u", node="c-es-d-3", waits=True)
    assert next_calls(replaced(unmade, claims=(claim,))) == [
        LowerReplicas("c-es-d", "uid-c-es-d", "7", 3, ("c-es-d-3",))
    ]
    between_two_pods = replaced(unmade, claims=(msgspec.structs.replace(claim, capacity=1, waits=False),))
    assert waits_for(between_two_pods) == "Draining"


def test_a_master_that_cannot_start_loses_its_vote_too() -> None:
    seen = fewer_masters(2)
    assert seen.cluster is not None
    broken = pod("c-es-m-2", "c-es-m", ready=False, trouble="CrashLoopBackOff: ")
    away = tuple(n for n in seen.cluster.nodes if n.name != "c-es-m-2")
    stuck = replaced(with_cluster(seen, nodes=away), pods=(*(p for p in seen.pods if p.name != "c-es-m-2"), broken))
    assert next_calls(stuck) == [ExcludeFromVoting("c-es-m-2")]


def test_nothing_goes_while_a_pod_is_on_its_way_out() -> None:
    seen = shrinking(held=())
    pods = tuple(p if p.name != "c-es-d-2" else pod(p.name, p.group, leaving=True) for p in seen.pods)
    assert waits_for(replaced(seen, pods=pods)) == "WaitingForPodToGo"


def fewer_masters(to: int, **changes: object) -> Observation:
    data = node_set("d", 2, roles=["data"])
    seen = asks_for(running(spec_of(MASTERS, data)), spec_of({**MASTERS, "count": to}, data))
    return with_cluster(seen, **changes) if changes else seen


def test_a_master_gives_up_its_vote_before_it_goes() -> None:
    assert next_calls(fewer_masters(1)) == [ExcludeFromVoting("c-es-m-2")]


def test_masters_go_one_at_a_time() -> None:
    seen = fewer_masters(1, votes=Votes((("c-es-m-2", "id-c-es-m-2"),)))
    assert next_calls(seen) == [LowerReplicas("c-es-m", "uid-c-es-m", "7", 2, ("c-es-m-2",))]


def test_a_master_that_came_back_on_a_new_volume_gives_up_its_vote_again() -> None:
    """It has another ID: the exclusion of the former one does not count for it."""
    seen = fewer_masters(1, votes=Votes((("c-es-m-2", "id-before"),)))
    assert next_calls(seen) == [ExcludeFromVoting("c-es-m-2")]


def test_a_master_that_still_votes_does_not_go_though_it_is_excluded() -> None:
    """The call that excludes it ran out of time: the others could not decide without it."""
    votes = Votes((("c-es-m-2", "id-c-es-m-2"),), frozenset({"id-c-es-m-2"}))
    assert next_calls(fewer_masters(1, votes=votes)) == [ExcludeFromVoting("c-es-m-2")]


def test_no_master_goes_while_another_is_missing() -> None:
    seen = fewer_masters(2)
    assert seen.cluster is not None
    absent = tuple(n for n in seen.cluster.nodes if n.name != "c-es-m-0")
    assert waits_for(with_cluster(seen, nodes=absent)) == "MastersMissing"


def test_exclusions_from_voting_end_when_the_node_is_gone_or_wanted_again() -> None:
    gone = with_cluster(running(spec_of(MASTERS, DATA)), votes=Votes((("c-es-m-3", "id-c-es-m-3"),)))
    assert next_calls(gone) == [ClearVotingExclusions()]
    back = with_cluster(running(spec_of(MASTERS, DATA)), votes=Votes((("c-es-m-2", "id-c-es-m-2"),)))
    assert next_calls(back) == [ClearVotingExclusions()]
    no_master = with_cluster(running(spec_of(MASTERS, DATA)), votes=Votes((("c-es-d-0", "_absent_"),)))
    assert next_calls(no_master) == [ClearVotingExclusions()], "of an absent node nobody knew that it has no vote"
    ending = replaced(gone, pods=(*gone.pods, pod("c-es-m-3", "c-es-m", leaving=True)))
    assert ClearVotingExclusions() not in next_calls(ending)


def test_before_7_no_vote_is_excluded_but_counted_by_hand() -> None:
    data = node_set("d", 2, roles=["data"])
    old = running(spec_of(MASTERS, data, version="6.8.23"))
    seen = asks_for(old, spec_of({**MASTERS, "count": 2}, data, version="6.8.23"))
    seen = with_cluster(seen, settings={"discovery.zen.minimum_master_nodes": "2"})
    assert next_calls(seen) == [LowerReplicas("c-es-m", "uid-c-es-m", "7", 2, ("c-es-m-2",))]


def test_before_7_masters_count_until_they_have_restarted_into_another_role() -> None:
    """Six may vote, and two of them would have been enough to elect a second master."""
    wanted = spec_of(MASTERS, DATA, version="6.8.23")
    seen = running(wanted)
    assert seen.cluster is not None
    nodes = tuple(msgspec.structs.replace(n, roles="md") for n in seen.cluster.nodes)
    four = {"discovery.zen.minimum_master_nodes": "4"}
    seen = outdated(with_cluster(seen, nodes=nodes, settings=four), *(f"c-es-d-{i}" for i in range(4)))
    assert not [c for c in next_calls(seen) if isinstance(c, SetMinimumMasters)]


def test_before_7_the_last_of_two_masters_may_decide_alone_before_the_other_goes() -> None:
    """Without a master nobody could change the number any more."""
    data = node_set("d", 2, roles=["data"])
    two = running(spec_of({**MASTERS, "count": 2}, data, version="6.8.23"))
    seen = with_cluster(two, settings={"discovery.zen.minimum_master_nodes": "2"})
    seen = asks_for(seen, spec_of({**MASTERS, "count": 1}, data, version="6.8.23"))
    assert next_calls(seen) == [SetMinimumMasters(1)]
    assert SetMinimumMasters(1) not in next_calls(with_cluster(seen, copies=copies("i", "c-es-m-1", "c-es-d-0")))


def test_a_master_that_never_comes_back_goes_before_others_become_masters() -> None:
    """Those restart only when nobody is missing."""
    both = node_set("a", 3, roles=["master", "data"])
    before = running(spec_of(both, node_set("b", 2, roles=["data"])))
    seen = asks_for(before, spec_of({**both, "count": 2}, node_set("b", 2, roles=["master", "data"])))
    assert seen.cluster is not None
    there = tuple(n for n in seen.cluster.nodes if n.name != "c-es-a-2")
    pods = tuple(
        msgspec.structs.replace(p, ready=False, trouble="Unschedulable") if p.name == "c-es-a-2" else p
        for p in seen.pods
    )
    seen = outdated(with_cluster(replaced(seen, pods=pods), nodes=there), "c-es-b-0", "c-es-b-1")
    assert next_calls(seen) == [ExcludeFromVoting("c-es-a-2")]


def test_a_lost_data_node_costs_no_master() -> None:
    wide = node_set("d", 3, roles=["master", "data"])
    before = running(spec_of(MASTERS, {**DATA, "count": 3}, node_set("z", 2, roles=["data"])))
    seen = asks_for(before, spec_of(wide, node_set("z", 1, roles=["data"])))
    assert seen.cluster is not None
    there = tuple(n for n in seen.cluster.nodes if n.name != "c-es-z-1")
    pods = tuple(
        msgspec.structs.replace(p, ready=False, trouble="Unschedulable") if p.name == "c-es-z-1" else p
        for p in seen.pods
    )
    seen = outdated(with_cluster(replaced(seen, pods=pods), nodes=there), *(f"c-es-d-{i}" for i in range(3)))
    (call,) = next_calls(seen)
    assert isinstance(call, LowerReplicas)
    assert call.nodes == ("c-es-z-1",)


def test_a_node_set_that_is_not_wanted_goes_when_it_is_empty() -> None:
    seen = asks_for(running(spec_of(node_set(), DATA)), spec_of(node_set()))
    all_of_it = tuple(f"c-es-d-{i}" for i in range(4))
    assert next_calls(with_cluster(seen, copies=FULL)) == [ExcludeFromAllocation(all_of_it)]
    left = running(spec_of(node_set()))
    empty = tuple(msgspec.structs.replace(w, replicas=0) for w in seen.workloads if w.name == "c-es-d")
    plan = analyze(replaced(left, workloads=(*left.workloads, *empty)))
    assert calls(plan) == []
    assert [s.action.name for s in plan.steps if isinstance(s.action, Delete)] == ["c-es-d"]


def test_a_leaving_node_that_is_newer_than_the_rest_waits_for_their_upgrade() -> None:
    """No shard goes from a newer node to an older one, so the upgrade must not wait for the drain."""
    wanted = spec_of(MASTERS, {**DATA, "count": 3}, version="8.19.4")
    seen = asks_for(outdated(shrinking(held=FULL), "c-es-d-0", "c-es-d-1", "c-es-d-2"), wanted)
    assert waits_for(seen) == "Draining"
    assert next_calls(on(seen, "8.19.4", "c-es-d-3"))[-1] == RestartNode("c-es-d-2", "uid-c-es-d-2")
