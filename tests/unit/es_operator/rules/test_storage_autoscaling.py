"""Automatic volume expansion."""

from __future__ import annotations

from common.control.objects.storage import GrowClaim
from es_operator.analyze import analyze
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import FullDisks
from es_operator.observation.environment import Environment
from tests.support.es.observations import asks_for, disk, next_calls, node_set, replaced, spec_of, with_cluster
from tests.unit.es_operator.rules.test_storage import GI, growing


def filled(used: int, most: str | None = "100Gi", claim: tuple[int, int] = (10, 10)) -> Observation:
    """Return two nodes, the first of which uses `used` of its 10Gi. Its PVC's request and capacity are in Gi."""
    observed = asks_for(growing(10, claim, (10, 10)), spec_of(node_set(storage={"size": "10Gi", "maxSize": most})))
    disks = disk("c-es-all-0", used=used * GI, total=10 * GI), disk("c-es-all-1", used=GI, total=10 * GI)
    return with_cluster(observed, disks=disks)


def test_volume_above_the_low_watermark_grows_by_half_up_to_max_size() -> None:
    assert next_calls(filled(8)) == next_calls(filled(9, most=None)) == []
    assert next_calls(filled(9)) == [GrowClaim("data-c-es-all-0", "claim-0", "15360Mi")]
    assert next_calls(filled(9, most="12Gi")) == [GrowClaim("data-c-es-all-0", "claim-0", "12288Mi")]


def test_volume_is_not_expanded_again_until_its_file_system_has_grown() -> None:
    assert next_calls(filled(9, claim=(12, 10))) == next_calls(filled(9, claim=(15, 15))) == []


def test_volume_grows_although_the_log_of_its_file_system_takes_a_large_share():
    total = 10 * GI * 236 // 300  # XFS on 300Mi
    observed = with_cluster(filled(9), disks=(disk("c-es-all-0", used=total, total=total),))
    assert next_calls(observed) == [GrowClaim("data-c-es-all-0", "claim-0", "15360Mi")]


def test_volume_that_cannot_grow_is_reported() -> None:
    rigid = replaced(filled(9), environment=Environment(unexpandable_classes=frozenset({"fast"})))
    for observed in (filled(9, most="10Gi"), rigid):
        assert next_calls(observed) == []
        assert [c.reason for c in analyze(observed).conditions if c.type == "DisksHaveRoom"] == ["LowWatermark"]


def test_usage_is_exported_as_a_share_of_the_limit_unless_the_file_system_is_shared() -> None:
    def ratio(observed: Observation, total: int) -> float | None:
        space = FullDisks(space={"c-es-all-0": (8 * GI, total * GI), "c-es-all-1": (GI, total * GI)})
        return analyze(replaced(observed, full_disks=space)).metrics.get("volume_usage_ratio")

    assert [ratio(filled(8, most=None), 10), ratio(filled(8), 10), ratio(filled(8), 500)] == [0.8, 0.08, None]
    assert [ratio(filled(8), 12), ratio(filled(8), 13)] == [0.08, None]
