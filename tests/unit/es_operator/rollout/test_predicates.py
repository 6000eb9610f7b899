"""The predicates that block a restart, and how status.pendingNodes reports them."""

from __future__ import annotations

import msgspec

from es_operator.analyze import analyze
from es_operator.api.versions import Version
from es_operator.cluster.calls import (
    EnableAllocation,
    ExcludeFromAllocation,
    ExcludeFromVoting,
    Flush,
    ReplaceRejectedNode,
    RestartNode,
)
from es_operator.cluster.elasticsearch import VotingConfiguration
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import ClusterRecord
from es_operator.membership.bootstrap import desired_config_map
from es_operator.membership.scaling import desired_workloads
from es_operator.rollout.predicates import restart_blockers
from es_operator.upgrade.rules import target_release
from tests.support.es.observations import (
    NOW,
    UUID,
    asks_for,
    copies,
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
from tests.unit.es_operator.upgrade.test_rules import on, templates

APART = (node_set("m", 3, roles=["master"]), node_set("d", 2, roles=["data"]))


def pending(observed: Observation) -> dict[str, str]:
    """Return what blocks each node, according to the status."""
    return {n["name"]: n["heldBy"] for n in analyze(observed).status["pendingNodes"]}


def upgrading(*node_sets: dict[str, object]) -> Observation:
    """Return a cluster at the start of an upgrade from 8.19 to 9.2."""
    return outdated(templates(asks_for(running(spec_of(*node_sets)), spec_of(*node_sets, version="9.2.0")), "9.2.0"))


def test_status_names_the_blocker_of_each_node() -> None:
    only = with_cluster(
        outdated(running(), "c-es-all-1", "c-es-all-2"),
        copies=copies("i", "c-es-all-2", ""), health=health("yellow", unassigned_shards=1),
    )  # fmt: skip
    assert pending(only) == {"c-es-all-2": "LastShardCopy", "c-es-all-1": ""}
    assert pending(outdated(running())) == {"c-es-all-2": "", "c-es-all-1": "OneAtATime", "c-es-all-0": "OneAtATime"}
    assert set(pending(with_cluster(outdated(running()), health=health("red"))).values()) == {"Red"}
    changes = {n["change"] for n in analyze(upgrading()).status["pendingNodes"]}
    assert changes == {"Upgrade"}


def test_node_is_drained_before_it_loses_the_data_role() -> None:
    """It would not start with a shard on its volume. Draining lets all-purpose nodes become dedicated masters."""
    apart = spec_of(node_set("all", 3, roles=["master"]), node_set("d", 3, roles=["data"]))
    ours = tuple(f"c-es-all-{i}" for i in range(3))
    observed = running(apart)
    assert observed.cluster is not None
    nodes = tuple(msgspec.structs.replace(n, roles="md") if n.name in ours else n for n in observed.cluster.nodes)
    observed = outdated(with_cluster(observed, nodes=nodes, copies=copies("i", "c-es-all-2", "c-es-d-0")), *ours)
    assert next_calls(observed) == [ExcludeFromAllocation(ours)]
    moving = with_cluster(observed, settings=emptying(*ours))
    assert pending(moving) == {"c-es-all-2": "Draining", "c-es-all-1": "", "c-es-all-0": "OneAtATime"}
    assert next_calls(moving)[-1] == RestartNode("c-es-all-1", "uid-c-es-all-1")
    alone = with_cluster(moving, copies=copies("i", *ours, "c-es-d-0"))
    assert pending(alone)["c-es-all-2"] == "DrainImpossible", "four copies do not fit on three nodes"


def test_no_master_gives_up_its_role_before_others_have_it() -> None:
    """The new masters may have to be drained first, and the cluster would have no master in the meantime."""
    both = ["master", "data"]
    data = ["data"]
    before = running(spec_of(node_set("a", 3, roles=both), node_set("b", 3, roles=data)))
    observed = asks_for(before, spec_of(node_set("a", 3, roles=data), node_set("b", 3, roles=["master"])))
    observed = outdated(with_cluster(observed, copies=copies("i", "c-es-b-0", "c-es-b-1", "c-es-b-2")))
    observed = with_cluster(observed, settings=emptying("c-es-b-0", "c-es-b-1", "c-es-b-2"))
    assert pending(observed) == {
        f"c-es-{n}-{i}": "OthersFirst" if n == "a" else "Draining" for n in "ab" for i in range(3)
    }


def test_no_node_restarts_during_a_snapshot() -> None:
    assert waits_for(with_cluster(outdated(running()), snapshots=("nightly",))) == "SnapshotRuns"


def test_recent_yellow_is_not_treated_as_stable() -> None:
    """Elasticsearch appears idle between a node's return and the first replica's recovery."""
    yellow = with_cluster(outdated(running()), health=health("yellow", unassigned_shards=1))
    assert next_calls(yellow)
    back = tuple(msgspec.structs.replace(p, ready_since=NOW - 2) for p in yellow.pods)
    assert waits_for(replaced(yellow, pods=back)) == "Recovering"


def test_replicas_that_wait_for_a_node_of_the_new_version_get_one() -> None:
    """Replicas never go from a newer node to an older one, so new indices on the first upgraded node stay yellow."""
    observed = on(upgrading(), "9.2.0", "c-es-all-2")
    observed = outdated(replaced(observed, pods=running().pods), "c-es-all-0", "c-es-all-1")
    waiting = with_cluster(
        observed, health=health("yellow", unassigned_shards=1), copies=copies("new", "c-es-all-2", "")
    )
    assert next_calls(waiting)[-1] == RestartNode("c-es-all-1", "uid-c-es-all-1")


def test_masters_wait_for_all_other_nodes_during_an_upgrade() -> None:
    stuck = with_cluster(
        upgrading(*APART), health=health("yellow", unassigned_shards=1), copies=copies("i", "c-es-d-1", "")
    )
    observed = replaced(stuck, pods=tuple(msgspec.structs.replace(p, revision="rev-2") if p.name == "c-es-d-0" else p
                                      for p in stuck.pods))  # fmt: skip
    assert pending(observed) == {"c-es-d-1": "LastShardCopy", **{f"c-es-m-{i}": "OthersFirst" for i in (2, 1, 0)}}
    same_version = outdated(replaced(running(spec_of(*APART)), cluster=observed.cluster), "c-es-d-1", "c-es-m-1")
    assert pending(same_version)["c-es-m-1"] == "", "other edits need not wait"


def test_no_node_restarts_until_every_stateful_set_has_its_new_revision() -> None:
    """The data nodes do not look outdated yet, so a master would be upgraded before them."""
    observed = upgrading(*APART)
    lagging = (msgspec.structs.replace(w, update_revision="") if w.name == "c-es-d" else w for w in observed.workloads)
    observed = replaced(observed, workloads=tuple(lagging))
    assert next_calls(observed) == []
    assert pending(observed) == {f"c-es-m-{i}": "StatefulSetPending" for i in range(3)}
    conditions = {condition.type: condition.status for condition in analyze(observed).conditions}
    assert (conditions["Progressing"], conditions["Degraded"]) == ("True", "False")


def test_node_counts_as_back_only_from_its_new_pod() -> None:
    """The elected master lists the old node for some seconds. Source: ECK #5449."""
    observed = outdated(running(), "c-es-all-0", "c-es-all-1")
    assert observed.cluster is not None
    listed = with_cluster(
        observed, nodes=tuple(msgspec.structs.replace(n, ip="10.0.0.1") for n in observed.cluster.nodes)
    )
    assert next_calls(listed)
    new = pod("c-es-all-2", "c-es-all", address="10.0.0.9", created=NOW - 3)
    assert waits_for(replaced(listed, pods=(*observed.pods[:2], new))) == "NodesStart"


def test_with_two_masters_the_vote_moves_before_the_elected_one_restarts() -> None:
    two = spec_of(node_set(count=2))
    first = (EnableAllocation("primaries"), Flush())
    assert next_calls(outdated(running(two))) == [*first, RestartNode("c-es-all-1", "uid-c-es-all-1")]
    last = next_calls(outdated(running(two), "c-es-all-0"))
    assert last == [*first, ExcludeFromVoting("c-es-all-0"), RestartNode("c-es-all-0", "uid-c-es-all-0")]


def test_master_with_only_a_voting_only_peer_restarts_without_a_handover() -> None:
    """No node can take over, so the handover would be retried forever."""
    observed = running(spec_of(node_set("m", 1), node_set("v", 1, roles=["master", "voting_only"])))
    first = (EnableAllocation("primaries"), Flush())
    assert next_calls(outdated(observed, "c-es-m-0")) == [*first, RestartNode("c-es-m-0", "uid-c-es-m-0")]
    voters = with_cluster(observed, votes=VotingConfiguration(voters=frozenset({"id-c-es-v-0"})))
    tie_breaker = next_calls(outdated(voters, "c-es-v-0"))
    assert tie_breaker[-2:] == [ExcludeFromVoting("c-es-v-0"), RestartNode("c-es-v-0", "uid-c-es-v-0")]


def test_two_masters_that_both_vote_need_each_other() -> None:
    """A third master lost its volume, and its vote still counts."""
    observed = running(spec_of(node_set(count=2)))
    voters = frozenset({"id-c-es-all-0", "id-c-es-all-1", "of one that is gone"})
    first = next_calls(outdated(with_cluster(observed, votes=VotingConfiguration(voters=voters))))
    assert first[-2:] == [ExcludeFromVoting("c-es-all-1"), RestartNode("c-es-all-1", "uid-c-es-all-1")]


def test_master_being_removed_does_not_count_as_one_of_two() -> None:
    """The node and its pod are still listed for a moment, but it has no vote."""
    two = running(spec_of(node_set(count=2)))
    three = running()
    assert three.cluster is not None
    going = VotingConfiguration((("c-es-all-2", "id-c-es-all-2"),), frozenset({"id-c-es-all-0"}))
    observed = with_cluster(replaced(two, pods=three.pods), nodes=three.cluster.nodes, votes=going)
    assert next_calls(outdated(observed, "c-es-all-0")) == []
    ended = outdated(with_cluster(two, nodes=three.cluster.nodes), "c-es-all-0")
    last = [ExcludeFromVoting("c-es-all-0"), RestartNode("c-es-all-0", "uid-c-es-all-0")]
    assert next_calls(ended)[-2:] == last, "its pod is gone, but the master has not noticed yet"


def test_node_rejected_by_newer_nodes_is_replaced_without_the_checks() -> None:
    done = outdated(on(upgrading(), "9.2.0", "c-es-all-1", "c-es-all-2"), "c-es-all-0")
    assert done.cluster is not None
    shut_out = with_cluster(done, nodes=done.cluster.nodes[1:], health=health("red"))
    shut_out = replaced(shut_out, pods=tuple(msgspec.structs.replace(p, ready_since=NOW - 90) for p in shut_out.pods))
    assert next_calls(shut_out) == [ReplaceRejectedNode("c-es-all-0", "uid-c-es-all-0")]
    leaving = asks_for(shut_out, spec_of(node_set("other"), version="9.2.0"))
    assert next_calls(leaving)[:1] == [ReplaceRejectedNode("c-es-all-0", "uid-c-es-all-0")]
    edited_again = templates(asks_for(shut_out, spec_of(version="9.2.1")), "9.2.1")
    assert next_calls(edited_again) == [ReplaceRejectedNode("c-es-all-0", "uid-c-es-all-0")]
    no_older = tuple(msgspec.structs.replace(p, version=Version(9, 2, 0)) for p in shut_out.pods)
    assert next_calls(replaced(shut_out, pods=no_older)) == [], "it was only briefly disconnected"
    some_newer_yet = on(shut_out, "9.2.1", "c-es-all-1")
    assert next_calls(some_newer_yet) == [ReplaceRejectedNode("c-es-all-0", "uid-c-es-all-0")]
    just_started = tuple(msgspec.structs.replace(p, ready_since=NOW - 5) for p in shut_out.pods)
    assert next_calls(replaced(shut_out, pods=just_started)) == []


def test_removed_node_older_than_all_others_needs_its_node_set_back() -> None:
    observed = on(running(spec_of(*APART)), "9.2.0", *(n.name for n in running(spec_of(*APART)).pods))
    assert observed.cluster is not None
    alone = asks_for(with_cluster(observed, nodes=observed.cluster.nodes[:-1]), spec_of(APART[0], node_set("e", 2)))
    shown = {c.type: c.message for c in analyze(alone).conditions}
    assert "Add its node set back" in shown["NodesLetIn"]
    assert "NodesLetIn" not in {c.type for c in analyze(with_cluster(alone, nodes=observed.cluster.nodes)).conditions}


def test_node_that_dies_before_its_turn_restarts_with_its_old_settings() -> None:
    """With one shared file, a mistake in spec.config would take down any node that happens to restart."""
    before = running()
    (old,) = [name for name in _files(before) if name.endswith(".yml")]
    (manifest,) = desired_workloads(before, target_release(before))
    hash_ = manifest["spec"]["template"]["metadata"]["annotations"]["triad.dev/config-hash"]
    record = ClusterRecord((), UUID, before.version, files={old: "cluster.name: c\n"})
    pods = tuple(msgspec.structs.replace(p, config=hash_) for p in before.pods)
    edited = asks_for(replaced(before, pods=pods, record=record), spec_of(config={"no.such": 1}))
    files = _files(edited)
    assert files[old] == "cluster.name: c\n"
    assert len([name for name in files if name.endswith(".yml")]) == 2
    all_new = replaced(edited, pods=tuple(msgspec.structs.replace(p, config="other") for p in pods))
    assert old not in _files(all_new)
    assert old in _files(asks_for(all_new, spec_of(node_set("other")))), "its template may still refer to the file"


def _files(observed: Observation) -> dict[str, str]:
    files: dict[str, str] = desired_config_map(observed, target_release(observed))["data"]
    return files


def test_no_node_restarts_while_a_pod_that_was_scaled_away_still_runs():
    observed = outdated(running(spec_of(node_set("a", 3), node_set("b", 1))), "c-es-a-0")
    workloads = tuple(msgspec.structs.replace(w, replicas=0) if w.name == "c-es-b" else w for w in observed.workloads)
    assert not restart_blockers(observed)
    assert restart_blockers(replaced(observed, workloads=workloads))["c-es-a-0"].code == "RestartUnderWay"


def test_no_node_restarts_while_the_master_also_lists_the_previous_node_of_a_pod():
    observed = outdated(running(), "c-es-all-0")
    previous = msgspec.structs.replace(observed.node("c-es-all-0"), node_id="previous", ip="10.0.0.99")
    assert not restart_blockers(observed)
    both = with_cluster(observed, nodes=(previous, *observed.cluster.nodes))
    assert restart_blockers(both)["c-es-all-0"].code == "RestartUnderWay"
