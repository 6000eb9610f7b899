"""Nodes that a person keeps shards away from, beside those that the operator empties."""

from es_operator.analyze import analyze
from es_operator.observation.calls import ExcludeFromAllocation, RestartNode
from es_operator.observation.settings import EXCLUDE_SETTING, parse_exclusions
from tests.support.es.observations import (
    copies,
    health,
    next_calls,
    outdated,
    running,
    spec_of,
    waits_for,
    with_cluster,
)
from tests.unit.es_operator.rules.test_drain import DATA, FULL, MASTERS, shrinking


def test_a_node_that_a_person_excluded_stays_so() -> None:
    """He drained a machine by Elasticsearch's guide, and a minute later shards came back to it."""
    by_hand = {EXCLUDE_SETTING: "c-es-d-0"}
    observed = with_cluster(running(spec_of(MASTERS, DATA)), settings=by_hand, copies=FULL)
    assert next_calls(observed) == []
    assert "c-es-d-0" in next(c.message for c in analyze(observed).conditions if c.reason == "ExcludedByHand")
    moving = with_cluster(observed, health=health("green", relocating_shards=1))
    assert waits_for(outdated(moving, "c-es-d-0")) == "Draining", "a restart would strand what is on it"
    assert next_calls(with_cluster(outdated(observed, "c-es-d-0"), copies=()))[-1] == RestartNode(
        "c-es-d-0", "uid-c-es-d-0"
    )
    both = with_cluster(shrinking(held=FULL), settings=by_hand)
    assert next_calls(both) == [ExcludeFromAllocation(("c-es-d-3",))]
    held = copies("wide", "c-es-d-3", "c-es-d-2", "c-es-d-1")
    assert waits_for(with_cluster(both, copies=held)) == "DrainImpossible", "it takes none of them"


def test_a_restart_that_waits_for_an_exclusion_by_hand_is_told_of() -> None:
    """Its shards had no other place. The new version never came, and the status found that as expected."""
    observed = with_cluster(running(spec_of(MASTERS, DATA)), settings={EXCLUDE_SETTING: "c-es-d-0"}, copies=FULL)
    plan = analyze(outdated(observed, "c-es-d-0"))
    assert [c.reason for c in plan.conditions if c.type == "Degraded"] == ["ExcludedByHand"]


def test_an_index_does_not_go_away_for_an_exclusion_by_hand() -> None:
    """Its replica may not come back to the excluded node: with the other one gone for a restart it would be red."""
    held = copies("i", "c-es-d-1", "")
    yellow = health("yellow", unassigned_shards=1)
    by_hand = {EXCLUDE_SETTING: "c-es-d-0,c-es-d-2,c-es-d-3"}
    observed = with_cluster(running(spec_of(MASTERS, DATA)), settings=by_hand, copies=held, health=yellow)
    assert waits_for(outdated(observed, "c-es-d-1")) == "LastShardCopy"


def test_what_is_ours_in_the_list_is_told_from_what_is_not() -> None:
    assert parse_exclusions("a,b-*").with_drained(["d"]) == "a,b-*,triad.dev,d"
    assert parse_exclusions("a,b-*,triad.dev,d").with_drained([]) == "a,b-*"
    assert parse_exclusions("triad.dev,d").with_drained([]) is None
    assert parse_exclusions("a,d").with_drained(["d"]) == "a,triad.dev,d", (
        "whoever is taken away is not wanted back by anybody"
    )
    assert parse_exclusions("b-*").is_manual("b-0")
