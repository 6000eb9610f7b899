"""Manual allocation exclusions alongside those of the operator."""

from es_operator.analyze import analyze
from es_operator.cluster.calls import ExcludeFromAllocation, RestartNode
from es_operator.settings.observation import EXCLUDE_SETTING, parse_exclusions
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
from tests.unit.es_operator.membership.test_drain import DATA, FULL, MASTERS, shrinking


def test_manual_exclusion_is_kept() -> None:
    """Otherwise shards would return to a node that the user drained by following Elastic's guide."""
    manual = {EXCLUDE_SETTING: "c-es-d-0"}
    observed = with_cluster(running(spec_of(MASTERS, DATA)), settings=manual, copies=FULL)
    assert next_calls(observed) == []
    assert "c-es-d-0" in next(c.message for c in analyze(observed).conditions if c.reason == "ExcludedByHand")
    moving = with_cluster(observed, health=health("green", relocating_shards=1))
    assert waits_for(outdated(moving, "c-es-d-0")) == "Draining", "a restart would strand its shards"
    assert next_calls(with_cluster(outdated(observed, "c-es-d-0"), copies=()))[-1] == RestartNode(
        "c-es-d-0", "uid-c-es-d-0"
    )
    both = with_cluster(shrinking(placed=FULL), settings=manual)
    assert next_calls(both) == [ExcludeFromAllocation(("c-es-d-3",))]
    held = copies("wide", "c-es-d-3", "c-es-d-2", "c-es-d-1")
    assert waits_for(with_cluster(both, copies=held)) == "DrainImpossible", "the excluded node takes no shards"


def test_restart_blocked_by_a_manual_exclusion_is_reported() -> None:
    """If the shards have nowhere to go, the upgrade never finishes, and the status must say so."""
    observed = with_cluster(running(spec_of(MASTERS, DATA)), settings={EXCLUDE_SETTING: "c-es-d-0"}, copies=FULL)
    plan = analyze(outdated(observed, "c-es-d-0"))
    assert [c.reason for c in plan.conditions if c.type == "Degraded"] == ["ExcludedByHand"]


def test_manual_exclusion_does_not_make_an_index_unavailable() -> None:
    """The replica cannot return to the excluded node, so restarting the other node would turn the index red."""
    held = copies("i", "c-es-d-1", "")
    yellow = health("yellow", unassigned_shards=1)
    manual = {EXCLUDE_SETTING: "c-es-d-0,c-es-d-2,c-es-d-3"}
    observed = with_cluster(running(spec_of(MASTERS, DATA)), settings=manual, copies=held, health=yellow)
    assert waits_for(outdated(observed, "c-es-d-1")) == "LastShardCopy"


def test_operator_exclusions_are_distinguished_from_manual_ones() -> None:
    assert parse_exclusions("a,b-*").with_drained(["d"]) == "a,b-*,triad.dev,d"
    assert parse_exclusions("a,b-*,triad.dev,d").with_drained([]) == "a,b-*"
    assert parse_exclusions("triad.dev,d").with_drained([]) is None
    assert parse_exclusions("a,d").with_drained(["d"]) == "a,triad.dev,d", "the operator takes over a removed node"
    assert parse_exclusions("b-*").is_manual("b-0")
