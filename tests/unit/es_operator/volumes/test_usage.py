"""Automatic volume expansion."""

from __future__ import annotations

import msgspec

from common.control.objects.storage import GrowClaim
from common.control.plan import Apply
from common.engine.forecast.templates import Templates
from common.features.volumes.observation import StorageClasses
from common.kube.objects import ObjectMeta, RawObject
from es_operator.analyze import analyze
from es_operator.cli.forecast.simulation import SimulatedElasticsearch
from es_operator.cli.forecast.start import Start
from es_operator.cluster.calls import ReplaceVolume
from es_operator.cluster.elasticsearch import FullDisks
from es_operator.cluster.environment import Environment
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe_cache import _parse_record
from tests.support.es.observations import (
    asks_for,
    disk,
    next_calls,
    node_set,
    recorded,
    replaced,
    spec_of,
    with_cluster,
)
from tests.unit.es_operator.volumes.test_rules import GI, growing


def filled(used: int, most: str | None = "100Gi", claim: tuple[int, int] = (10, 10)) -> Observation:
    """Return two nodes, the first of which uses `used` of its 10Gi. Its PVC's request and capacity are in Gi."""
    observed = asks_for(growing(10, claim, (10, 10)), spec_of(node_set(storage={"size": "10Gi", "maxSize": most})))
    disks = disk("c-es-all-0", used=used * GI, total=10 * GI), disk("c-es-all-1", used=GI, total=10 * GI)
    return with_cluster(observed, disks=disks)


def test_volume_above_the_low_watermark_grows_by_half_up_to_max_size() -> None:
    assert next_calls(filled(8)) == next_calls(filled(9, most=None)) == []
    assert next_calls(filled(9)) == [GrowClaim("data-c-es-all-0", "claim-0", "15Gi")]
    assert next_calls(filled(9, most="12Gi")) == [GrowClaim("data-c-es-all-0", "claim-0", "12Gi")]


def test_volume_is_not_expanded_again_until_its_file_system_has_grown() -> None:
    assert next_calls(filled(9, claim=(12, 10))) == next_calls(filled(9, claim=(15, 15))) == []


def test_volume_grows_although_the_log_of_its_file_system_takes_a_large_share():
    total = 10 * GI * 236 // 300  # XFS on 300Mi
    observed = with_cluster(filled(9), disks=(disk("c-es-all-0", used=total, total=total),))
    assert next_calls(observed) == [GrowClaim("data-c-es-all-0", "claim-0", "15Gi")]


def test_volume_that_cannot_grow_is_reported() -> None:
    rigid = replaced(filled(9), environment=Environment(volume_classes=StorageClasses(fixed=frozenset({"fast"}))))
    for observed in (filled(9, most="10Gi"), rigid):
        assert next_calls(observed) == []
        assert [c.reason for c in analyze(observed).conditions if c.type == "DisksHaveRoom"] == ["LowWatermark"]


def test_usage_is_exported_as_a_share_of_the_limit_unless_the_file_system_is_shared() -> None:
    def ratio(observed: Observation, total: int) -> float | None:
        space = FullDisks(space={"c-es-all-0": (8 * GI, total * GI), "c-es-all-1": (GI, total * GI)})
        return analyze(replaced(observed, full_disks=space)).metrics.get("volume_usage_ratio")

    assert [ratio(filled(8, most=None), 10), ratio(filled(8), 10), ratio(filled(8), 500)] == [0.8, 0.08, None]
    assert [ratio(filled(8), 12), ratio(filled(8), 13)] == [0.08, None]


def expansions(observed):
    return [call for call in next_calls(observed) if isinstance(call, GrowClaim)]


def grown(*sizes, most="100Gi", size=10):
    """Return two nodes with these PVCs, whose spec has a limit."""
    return asks_for(growing(10, *sizes), spec_of(node_set(storage={"size": f"{size}Gi", "maxSize": most})))


def after(before, observed):
    """Return the second observation with the ConfigMap that the plan for the first one applies."""
    applied = (step.action.object for step in analyze(before).steps if isinstance(step.action, Apply))
    data = next(manifest["data"] for manifest in applied if manifest["kind"] == "ConfigMap")
    found = RawObject(metadata=ObjectMeta(name="c-es-config"), data=msgspec.Raw(msgspec.json.encode(data)))
    return replaced(observed, record=_parse_record(found))


def test_replaced_volume_grows_to_the_size_of_its_predecessor():
    without_pvc = after(grown((30, 30), (10, 10)), grown())
    unbound = after(without_pvc, grown((10, 0), (10, 10)))
    bound = after(unbound, grown((10, 10), (10, 10)))
    assert expansions(without_pvc) == expansions(unbound) == []
    assert expansions(bound) == [GrowClaim("data-c-es-all-0", "claim-0", "30Gi")]
    assert expansions(after(bound, grown((30, 10), (10, 10)))) == []
    assert expansions(after(bound, grown((30, 30), (10, 10)))) == []
    assert (
        expansions(replaced(bound, environment=Environment(volume_classes=StorageClasses(fixed=frozenset({"fast"})))))
        == []
    )


def test_replaced_volume_stays_within_the_current_limit():
    before = grown((30, 30), (10, 10))
    limited = after(before, grown((10, 10), (10, 10), most="20Gi"))
    assert expansions(limited) == [GrowClaim("data-c-es-all-0", "claim-0", "20Gi")]
    assert expansions(after(before, grown((10, 10), (10, 10), most=None))) == []


def test_size_that_a_volume_never_reached_is_not_repeated():
    assert expansions(after(grown((30, 10), (10, 10)), grown((10, 10), (10, 10)))) == []


def test_replaced_volume_that_is_nearly_full_gets_one_request():
    assert expansions(after(grown((30, 30), (10, 10)), filled(9))) == [GrowClaim("data-c-es-all-0", "claim-0", "15Gi")]


def test_move_to_smaller_volumes_forgets_the_sizes():
    edited = replaced(grown((30, 30), (10, 10), size=5), edited=True)
    moving = recorded(after(grown((30, 30), (10, 10)), edited))
    assert moving.record.grown_volumes == {"c-es-all-0": 30 * GI}
    assert after(moving, moving).record.grown_volumes == {}
    forecast = SimulatedElasticsearch(Start(observed=moving, templates=Templates()))
    ReplaceVolume("data-c-es-all-0", "claim-0", "c-es-all-0").predict(forecast)
    assert forecast.observed.record.grown_volumes == {}
