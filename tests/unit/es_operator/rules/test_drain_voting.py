"""Who votes on the master while one of them is taken away."""

import msgspec

from es_operator.observation.calls import (
    ClearVotingExclusions,
    ExcludeFromVoting,
    LowerReplicas,
    SetMinimumMasters,
)
from es_operator.observation.elasticsearch import VotingConfiguration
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
from tests.unit.es_operator.rules.test_drain import DATA, MASTERS, fewer_masters


def test_a_master_gives_up_its_vote_before_it_goes() -> None:
    assert next_calls(fewer_masters(1)) == [ExcludeFromVoting("c-es-m-2")]


def test_masters_go_one_at_a_time() -> None:
    observed = fewer_masters(1, votes=VotingConfiguration((("c-es-m-2", "id-c-es-m-2"),)))
    assert next_calls(observed) == [LowerReplicas("c-es-m", "uid-c-es-m", "7", 2, ("c-es-m-2",))]


def test_a_master_that_came_back_on_a_new_volume_gives_up_its_vote_again() -> None:
    """It has another ID: the exclusion of the former one does not count for it."""
    observed = fewer_masters(1, votes=VotingConfiguration((("c-es-m-2", "id-before"),)))
    assert next_calls(observed) == [ExcludeFromVoting("c-es-m-2")]


def test_a_master_that_still_votes_does_not_go_though_it_is_excluded() -> None:
    """The call that excludes it ran out of time: the others could not decide without it."""
    votes = VotingConfiguration((("c-es-m-2", "id-c-es-m-2"),), frozenset({"id-c-es-m-2"}))
    assert next_calls(fewer_masters(1, votes=votes)) == [ExcludeFromVoting("c-es-m-2")]


def test_no_master_goes_while_another_is_missing() -> None:
    observed = fewer_masters(2)
    assert observed.cluster is not None
    absent = tuple(n for n in observed.cluster.nodes if n.name != "c-es-m-0")
    assert waits_for(with_cluster(observed, nodes=absent)) == "MastersMissing"


def test_exclusions_from_voting_end_when_the_node_is_gone_or_wanted_again() -> None:
    gone = with_cluster(running(spec_of(MASTERS, DATA)), votes=VotingConfiguration((("c-es-m-3", "id-c-es-m-3"),)))
    assert next_calls(gone) == [ClearVotingExclusions()]
    back = with_cluster(running(spec_of(MASTERS, DATA)), votes=VotingConfiguration((("c-es-m-2", "id-c-es-m-2"),)))
    assert next_calls(back) == [ClearVotingExclusions()]
    no_master = with_cluster(running(spec_of(MASTERS, DATA)), votes=VotingConfiguration((("c-es-d-0", "_absent_"),)))
    assert next_calls(no_master) == [ClearVotingExclusions()], "of an absent node nobody knew that it has no vote"
    ending = replaced(gone, pods=(*gone.pods, pod("c-es-m-3", "c-es-m", leaving=True)))
    assert ClearVotingExclusions() not in next_calls(ending)


def test_before_7_no_vote_is_excluded_but_counted_by_hand() -> None:
    data = node_set("d", 2, roles=["data"])
    old = running(spec_of(MASTERS, data, version="6.8.23"))
    observed = asks_for(old, spec_of({**MASTERS, "count": 2}, data, version="6.8.23"))
    observed = with_cluster(observed, settings={"discovery.zen.minimum_master_nodes": "2"})
    assert next_calls(observed) == [LowerReplicas("c-es-m", "uid-c-es-m", "7", 2, ("c-es-m-2",))]


def test_before_7_masters_count_until_they_have_restarted_into_another_role() -> None:
    """Six may vote, and two of them would have been enough to elect a second master."""
    wanted = spec_of(MASTERS, DATA, version="6.8.23")
    observed = running(wanted)
    assert observed.cluster is not None
    nodes = tuple(msgspec.structs.replace(n, roles="md") for n in observed.cluster.nodes)
    four = {"discovery.zen.minimum_master_nodes": "4"}
    observed = outdated(with_cluster(observed, nodes=nodes, settings=four), *(f"c-es-d-{i}" for i in range(4)))
    assert not [c for c in next_calls(observed) if isinstance(c, SetMinimumMasters)]


def test_before_7_the_last_of_two_masters_may_decide_alone_before_the_other_goes() -> None:
    """Without a master nobody could change the number any more."""
    data = node_set("d", 2, roles=["data"])
    two = running(spec_of({**MASTERS, "count": 2}, data, version="6.8.23"))
    observed = with_cluster(two, settings={"discovery.zen.minimum_master_nodes": "2"})
    observed = asks_for(observed, spec_of({**MASTERS, "count": 1}, data, version="6.8.23"))
    assert next_calls(observed) == [SetMinimumMasters(1)]
    assert SetMinimumMasters(1) not in next_calls(with_cluster(observed, copies=copies("i", "c-es-m-1", "c-es-d-0")))


def test_the_vote_of_a_master_that_cannot_start_ends_before_its_volume_goes() -> None:
    """It is excluded by name alone. Of three voters one had no volume any more, and the loss of another was the end."""
    observed = fewer_masters(2)
    assert observed.cluster is not None
    broken = pod("c-es-m-2", "c-es-m", ready=False, trouble="CrashLoopBackOff: ")
    away = tuple(n for n in observed.cluster.nodes if n.name != "c-es-m-2")
    stuck = replaced(
        with_cluster(observed, nodes=away), pods=(*(p for p in observed.pods if p.name != "c-es-m-2"), broken)
    )
    by_name, first = ("c-es-m-2", "_absent_"), "id-c-es-m-0"
    three = frozenset({first, "id-c-es-m-1", "id-c-es-m-2"})
    old = tuple(msgspec.structs.replace(n, version="7.7.1") for n in away)
    unnamed = next_calls(with_cluster(stuck, nodes=old, votes=VotingConfiguration((), three)))
    assert unnamed == [ExcludeFromVoting("c-es-m-1")], "before 7.8 nobody is excluded who is not there"
    assert next_calls(with_cluster(stuck, votes=VotingConfiguration((by_name,), three))) == [
        ExcludeFromVoting("c-es-m-1")
    ]
    both = VotingConfiguration((by_name, ("c-es-m-1", "id-c-es-m-1")), frozenset({first}))
    (call,) = next_calls(with_cluster(stuck, votes=both))
    assert isinstance(call, LowerReplicas)
