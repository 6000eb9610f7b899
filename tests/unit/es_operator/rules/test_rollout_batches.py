"""Several nodes at a time, where the budget allows it and no shard minds."""

from __future__ import annotations

from typing import Any

from es_operator.observation.calls import RestartNode
from es_operator.observation.cluster import Observation
from tests.support.es.observations import copies, health, next_calls, node_set, outdated, running, spec_of, with_cluster

MASTERS, DATA = node_set("m", 5, roles=["master"]), node_set("d", 4, roles=["data"])


def edited(budget: int, *pods: str, **answers: Any) -> Observation:
    return with_cluster(outdated(running(spec_of(MASTERS, DATA, maxUnavailable=budget)), *pods), **answers)


def restarted(observed: Observation) -> list[str]:
    call = next_calls(observed)[-1]
    assert isinstance(call, RestartNode)
    return [name.removeprefix("c-es-") for name in (call.pod, *call.along)]


def test_as_many_go_as_the_budget_allows_and_one_of_a_tier_stays() -> None:
    assert restarted(edited(1)) == ["d-3"]
    assert restarted(edited(2)) == ["d-3", "d-2"]
    assert restarted(edited(9)) == ["d-3", "d-2", "d-1"]


def test_two_that_share_a_shard_never_go_together() -> None:
    placed = copies("a", "c-es-d-3", "c-es-d-2") + copies("b", "c-es-d-1", "c-es-d-0")
    assert restarted(edited(3, copies=placed)) == ["d-3", "d-1"]


def test_masters_go_alone() -> None:
    assert restarted(edited(3, "c-es-m-3", "c-es-m-4")) == ["m-4"]
    assert restarted(edited(3, "c-es-m-4", "c-es-d-0")) == ["d-0"]


def test_one_at_a_time_while_a_copy_is_missing_or_moves() -> None:
    assert restarted(edited(3, health=health("yellow"))) == ["d-3"]
    assert restarted(edited(3, health=health("green", relocating_shards=1))) == ["d-3"]
