"""A node set keeps the master role until its nodes have no vote."""

import pytest
from msgspec.structs import replace

from es_operator.analyze import analyze
from es_operator.cluster.calls import ClearVotingExclusions, ExcludeFromVoting
from es_operator.cluster.elasticsearch import VotingConfiguration
from es_operator.membership.scaling import desired_workloads
from es_operator.upgrade.rules import target_release
from tests.support.es.observations import asks_for, next_calls, node_set, replaced, running, spec_of, with_cluster

MASTERS = node_set("m", 3, roles=["master"])


def demoted(count=3, excluded=0, version="8.19.0"):
    """Node set `a` is to lose the master role, and its first nodes have given up their votes."""
    before, after = (node_set("a", count, roles=roles) for roles in (["master", "data"], ["data"]))
    observed = asks_for(running(spec_of(MASTERS, before, version=version)), spec_of(MASTERS, after, version=version))
    gone = tuple((f"c-es-a-{i}", f"id-c-es-a-{i}") for i in range(excluded))
    voters = frozenset(node.node_id for node in observed.cluster.nodes) - {node_id for _, node_id in gone}
    observed = replaced(observed, workloads=tuple(replace(w, master=True) for w in observed.workloads))
    return with_cluster(observed, votes=VotingConfiguration(gone, voters))


def has_role(observed):
    _, manifest = desired_workloads(observed, target_release(observed))
    return "triad.dev/master-eligible" in manifest["spec"]["template"]["metadata"]["labels"]


def test_role_is_removed_once_every_vote_is_gone():
    assert next_calls(demoted(excluded=2)) == [ExcludeFromVoting("c-es-a-2")]
    assert has_role(demoted(excluded=2))
    assert has_role(replaced(demoted(excluded=3), cluster=None))
    assert not has_role(demoted(excluded=3))
    assert next_calls(demoted(excluded=3)) == []


def test_votes_stay_while_a_new_master_is_missing():
    observed = demoted()
    assert next_calls(with_cluster(observed, nodes=observed.cluster.nodes[1:])) == []


def test_reverting_the_edit_returns_the_votes():
    reverted = asks_for(demoted(excluded=3), spec_of(MASTERS, node_set("a", 3, roles=["master", "data"])))
    assert next_calls(reverted) == [ClearVotingExclusions()]


def test_large_node_set_stays_within_the_limit_of_exclusions():
    assert next_calls(demoted(count=12, excluded=8)) == []
    assert not has_role(demoted(count=12, excluded=8))


def test_role_is_not_kept_without_a_voting_configuration():
    assert not has_role(demoted(version="6.8.23"))


def rejection(before, after, version="8.19.0", accepted=None, **changes):
    """Return why an edit of the node sets is refused. The cluster still runs `before`, even if `accepted` follows."""
    observed = running(spec_of(MASTERS, *before, version=version))
    masters = {group.name for group in observed.layout.groups if group.node_set.master}
    edited = replaced(
        asks_for(observed, spec_of(MASTERS, *after, version=version)),
        workloads=tuple(replace(w, master=w.name in masters) for w in observed.workloads),
        pods=tuple(replace(p, master=p.group in masters) for p in observed.pods),
        master_sets_before_edit=frozenset(s["name"] for s in accepted or before if "master" in s["roles"]),
    )
    plan = analyze(replaced(edited, **changes))
    return plan.reasons[0].code if plan.refused else None


def voters(count, name="a"):
    return node_set(name, count, roles=["master", "data"])


def data(count, name="a"):
    return node_set(name, count, roles=["data"])


@pytest.mark.parametrize(
    ("before", "after", "version"),
    [
        ([voters(9)], [data(9)], "8.19.0"),
        ([voters(8)], [data(9)], "8.19.0"),
        ([voters(5), voters(4, "b")], [data(5), data(4, "b")], "8.19.0"),
        ([voters(2)], [data(2)], "6.8.23"),
        ([voters(2), data(2, "b")], [data(0), data(2, "b")], "6.8.23"),
    ],
)
def test_removal_that_cannot_be_protected_is_refused_unless_it_was_accepted_earlier(before, after, version):
    assert rejection(before, after, version) == "MasterRoleStays"
    assert rejection(before, after, version, accepted=after) is None
    assert rejection(before, after, version, master_sets_before_edit=frozenset()) is None


@pytest.mark.parametrize(
    ("before", "after", "version"),
    [
        ([voters(8)], [data(8)], "8.19.0"),
        ([voters(9)], [data(8)], "8.19.0"),
        ([voters(9)], [data(9, "b")], "8.19.0"),
        ([voters(2)], [data(2, "b")], "6.8.23"),
        ([data(2)], [voters(2)], "6.8.23"),
    ],
)
def test_other_edits_of_the_masters_are_accepted(before, after, version):
    assert rejection(before, after, version) is None


def test_nodes_of_an_unfinished_handover_count_towards_the_limit():
    before = [voters(5), voters(4, "b")]
    assert rejection(before, [data(5), data(4, "b")], accepted=[data(5), voters(4, "b")]) == "MasterRoleStays"


def test_removal_is_refused_without_pods():
    assert rejection([voters(9)], [data(9)], pods=(), cluster=None) == "MasterRoleStays"


def test_role_that_no_node_has_got_yet_can_be_reverted():
    assert rejection([data(9)], [data(9)], "6.8.23", accepted=[voters(9)]) is None
