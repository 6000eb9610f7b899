"""Flood-stage write blocks are reported, and on old versions removed once the disks have space."""

from __future__ import annotations

import pytest

from es_operator.analyze import analyze
from es_operator.client.cluster import Client, ClusterMetadata
from es_operator.cluster.calls import RemoveReadOnlyBlocks
from tests.support.es.observations import next_calls, running, spec_of, with_cluster
from tests.unit.es_operator.client.test_cluster import Transport


def test_blocked_indices_are_reported() -> None:
    """Their health stays green."""
    shown = {c.type: c.message for c in analyze(with_cluster(running(), full=("logs-1", "logs-2"))).conditions}
    assert "Writes to logs-1, logs-2 are blocked" in shown["DisksHaveRoom"]
    assert "DisksHaveRoom" not in {c.type for c in analyze(running()).conditions}


@pytest.mark.parametrize("has_room", [True, False])
def test_block_is_removed_once_no_disk_is_full(has_room: bool) -> None:
    observed = with_cluster(running(spec_of(version="7.3.2")), full=("logs",), has_room_again=has_room)
    assert next_calls(observed) == [RemoveReadOnlyBlocks()] * has_room


async def test_blocked_indices_are_read_from_the_cluster_state() -> None:
    blocks = {"indices": {"logs-2": {"12": {"retryable": False}}, "logs-1": {"12": {"retryable": False}}}}
    full = await Client(Transport({"cluster_uuid": "u", "blocks": blocks})).state()
    assert full == ClusterMetadata("u", full=("logs-1", "logs-2"))
    assert await Client(Transport({"cluster_uuid": "u"})).state() == ClusterMetadata("u")


def test_cluster_that_rejects_writes_is_degraded() -> None:
    plan = analyze(with_cluster(running(), full=("logs",)))
    assert [(c.status, c.reason) for c in plan.conditions if c.type == "Degraded"] == [("True", "FloodStage")]
