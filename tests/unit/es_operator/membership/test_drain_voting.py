"""The voting configuration while a master is being removed."""

import msgspec

from es_operator.cluster.calls import (
    ClearVotingExclusions,
    ExcludeFromVoting,
    LowerReplicas,
    SetMinimumMasters,
)
from es_operator.cluster.elasticsearch import VotingConfiguration
from tests.support.es.observations import (
    asks_for,
    copies,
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
from tests.unit.es_operator.membership.test_drain import DATA, MASTERS, fewer_masters


def test_master_is_excluded_from_voting_before_removal() -> None:
    assert next_calls(fewer_masters(1)) == [ExcludeFromVoting("c-es-m-2")]


def test_masters_are_removed_one_at_a_time() -> None:
    observed = fewer_masters(1, votes=VotingConfiguration((("c-es-m-2", "id-c-es-m-2"),)))
    assert next_calls(observed) == [LowerReplicas("c-es-m", "uid-c-es-m", "7", 2, ("c-es-m-2",))]


def test_master_on_a_new_volume_is_excluded_again() -> None:
    """It has a new node ID, which the previous exclusion does not cover."""
    observed = fewer_masters(1, votes=VotingConfiguration((("c-es-m-2", "id-before"),)))
    assert next_calls(observed) == [ExcludeFromVoting("c-es-m-2")]


def test_excluded_master_is_not_removed_while_it_still_votes() -> None:
    """The exclusion request timed out because the others have no quorum without it."""
    votes = VotingConfiguration((("c-es-m-2", "id-c-es-m-2"),), frozenset({"id-c-es-m-2"}))
    assert next_calls(fewer_masters(1, votes=votes)) == [ExcludeFromVoting("c-es-m-2")]


def test_no_master_is_removed_while_another_is_missing() -> None:
    observed = fewer_masters(2)
    assert observed.cluster is not None
    absent = tuple(n for n in observed.cluster.nodes if n.name != "c-es-m-0")
    assert waits_for(with_cluster(observed, nodes=absent)) == "MastersMissing"


def test_voting_exclusions_are_cleared_when_the_node_is_gone_or_back_in_the_spec() -> None:
    gone = with_cluster(running(spec_of(MASTERS, DATA)), votes=VotingConfiguration((("c-es-m-3", "id-c-es-m-3"),)))
    assert next_calls(gone) == [ClearVotingExclusions()]
    back = with_cluster(running(spec_of(MASTERS, DATA)), votes=VotingConfiguration((("c-es-m-2", "id-c-es-m-2"),)))
    assert next_calls(back) == [ClearVotingExclusions()]
    no_master = with_cluster(running(spec_of(MASTERS, DATA)), votes=VotingConfiguration((("c-es-d-0", "_absent_"),)))
    assert next_calls(no_master) == [ClearVotingExclusions()], "an absent data node was excluded in case it had a vote"
    ending = replaced(gone, pods=(*gone.pods, pod("c-es-m-3", "c-es-m", terminating=True)))
    assert ClearVotingExclusions() not in next_calls(ending)


def test_before_7_minimum_masters_replaces_voting_exclusions() -> None:
    data = node_set("d", 2, roles=["data"])
    old = running(spec_of(MASTERS, data, version="6.8.23"))
    observed = asks_for(old, spec_of({**MASTERS, "count": 2}, data, version="6.8.23"))
    observed = with_cluster(observed, settings={"discovery.zen.minimum_master_nodes": "2"})
    assert next_calls(observed) == [LowerReplicas("c-es-m", "uid-c-es-m", "7", 2, ("c-es-m-2",))]


def test_before_7_masters_count_until_they_have_restarted_into_another_role() -> None:
    """Six nodes can vote, so a quorum of two would allow a second master to be elected."""
    desired = spec_of(MASTERS, DATA, version="6.8.23")
    observed = running(desired)
    assert observed.cluster is not None
    nodes = tuple(msgspec.structs.replace(n, roles="md") for n in observed.cluster.nodes)
    four = {"discovery.zen.minimum_master_nodes": "4"}
    observed = outdated(with_cluster(observed, nodes=nodes, settings=four), *(f"c-es-d-{i}" for i in range(4)))
    assert not [c for c in next_calls(observed) if isinstance(c, SetMinimumMasters)]


def test_before_7_the_quorum_drops_to_one_before_the_second_master_is_removed() -> None:
    """The setting cannot be changed without a master."""
    data = node_set("d", 2, roles=["data"])
    two = running(spec_of({**MASTERS, "count": 2}, data, version="6.8.23"))
    observed = with_cluster(two, settings={"discovery.zen.minimum_master_nodes": "2"})
    observed = asks_for(observed, spec_of({**MASTERS, "count": 1}, data, version="6.8.23"))
    assert next_calls(observed) == [SetMinimumMasters(1)]
    assert SetMinimumMasters(1) not in next_calls(with_cluster(observed, copies=copies("i", "c-es-m-1", "c-es-d-0")))


def test_master_that_cannot_start_loses_its_vote_before_its_volume() -> None:
    """It is excluded by name only. If one of three voters had no volume, the next failure would cost the quorum."""
    observed = fewer_masters(2)
    assert observed.cluster is not None
    broken = pod("c-es-m-2", "c-es-m", ready=False, failure_reason="CrashLoopBackOff: ")
    away = tuple(n for n in observed.cluster.nodes if n.name != "c-es-m-2")
    stuck = replaced(
        with_cluster(observed, nodes=away), pods=(*(p for p in observed.pods if p.name != "c-es-m-2"), broken)
    )
    by_name = ("c-es-m-2", "_absent_")
    first = "id-c-es-m-0"
    three = frozenset({first, "id-c-es-m-1", "id-c-es-m-2"})
    old = tuple(msgspec.structs.replace(n, version="7.7.1") for n in away)
    unnamed = next_calls(with_cluster(stuck, nodes=old, votes=VotingConfiguration((), three)))
    assert unnamed == [ExcludeFromVoting("c-es-m-1")], "before 7.8 an absent node cannot be excluded"
    assert next_calls(with_cluster(stuck, votes=VotingConfiguration((by_name,), three))) == [
        ExcludeFromVoting("c-es-m-1")
    ]
    both = VotingConfiguration((by_name, ("c-es-m-1", "id-c-es-m-1")), frozenset({first}))
    (call,) = next_calls(with_cluster(stuck, votes=both))
    assert isinstance(call, LowerReplicas)
