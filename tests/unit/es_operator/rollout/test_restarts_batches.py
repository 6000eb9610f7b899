"""Several nodes restart together if maxUnavailable and the shard placement allow it."""

from __future__ import annotations

from typing import Any

from es_operator.cluster.calls import RestartNode
from es_operator.cluster.observation import Observation
from tests.support.es.observations import copies, health, next_calls, node_set, outdated, running, spec_of, with_cluster

MASTERS = node_set("m", 5, roles=["master"])
DATA = node_set("d", 4, roles=["data"])


def edited(budget: int, *pods: str, **answers: Any) -> Observation:
    return with_cluster(outdated(running(spec_of(MASTERS, DATA, maxUnavailable=budget)), *pods), **answers)


def restarted(observed: Observation) -> list[str]:
    call = next_calls(observed)[-1]
    assert isinstance(call, RestartNode)
    return [name.removeprefix("c-es-") for name in (call.pod, *call.along)]


def test_batch_fills_max_unavailable_but_keeps_one_node_of_the_tier() -> None:
    assert restarted(edited(1)) == ["d-3"]
    assert restarted(edited(2)) == ["d-3", "d-2"]
    assert restarted(edited(9)) == ["d-3", "d-2", "d-1"]


def test_nodes_that_share_a_shard_never_restart_together() -> None:
    placed = copies("a", "c-es-d-3", "c-es-d-2") + copies("b", "c-es-d-1", "c-es-d-0")
    assert restarted(edited(3, copies=placed)) == ["d-3", "d-1"]


def test_masters_restart_alone() -> None:
    assert restarted(edited(3, "c-es-m-3", "c-es-m-4")) == ["m-4"]
    assert restarted(edited(3, "c-es-m-4", "c-es-d-0")) == ["d-0"]


def test_no_batch_while_a_copy_is_missing_or_relocating() -> None:
    assert restarted(edited(3, health=health("yellow"))) == ["d-3"]
    assert restarted(edited(3, health=health("green", relocating_shards=1))) == ["d-3"]
