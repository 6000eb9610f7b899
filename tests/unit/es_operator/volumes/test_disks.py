"""Full volumes are reported with their PVC, whatever else they cause."""

import pytest
from msgspec.structs import replace

from es_operator.analyze import analyze
from es_operator.client.cluster import Client
from es_operator.cluster.calls import RetryAllocation
from es_operator.cluster.elasticsearch import ClusterState, FullDisks, ShardCopy
from es_operator.cluster.observe_elasticsearch import observe_full_disks
from tests.support.es.observations import next_calls, with_cluster
from tests.unit.es_operator.client.test_cluster import Transport
from tests.unit.es_operator.volumes.test_rules import growing

GIB = 1 << 30


def healthy():
    return growing(10, (10, 10), (10, 10), (10, 10))


def conditions(observed):
    return {c.type: c for c in analyze(observed).conditions}


def test_full_volume_degrades_a_green_cluster():
    pvc = healthy().claims[0]
    observed = replace(healthy(), full_disks=FullDisks(exhausted=(pvc.node,)))
    found = conditions(observed)
    assert (found["Available"].status, found["Degraded"].reason) == ("True", "VolumeFull")
    assert f"PVC {pvc.name} is full" in found["Degraded"].message
    assert next_calls(observed) == []


@pytest.mark.parametrize("exited", [False, True])
def test_full_volumes_are_the_reason_of_an_outage(exited):
    up = healthy()
    if exited:
        observed = replace(up, cluster=None, pods=tuple(replace(p, ready=False, out_of_space=True) for p in up.pods))
    else:
        observed = replace(up, cluster=ClusterState(uuid=""), full_disks=FullDisks(tuple(p.name for p in up.pods)))
    found = conditions(observed)
    assert [found[type_].reason for type_ in ("Available", "Degraded", "DisksHaveRoom")] == ["VolumeFull"] * 3
    assert next_calls(observed) == []


@pytest.mark.parametrize(("free", "reason"), [(0, "VolumeFull"), (0.04, "FloodStage"), (0.06, "AsExpected")])
async def test_disk_is_reported_before_the_master_blocks_an_index(free, reason):
    up = healthy()
    fs = {"total": {"total_in_bytes": GIB, "available_in_bytes": int(free * GIB)}}
    client = Client(Transport({"nodes": {"id": {"name": up.claims[0].node, "fs": fs}}}))
    degraded = conditions(replace(up, full_disks=await observe_full_disks(client, up.cluster, {}, None)))["Degraded"]
    assert (degraded.reason, up.claims[0].name in degraded.message) == (reason, reason != "AsExpected")


@pytest.mark.parametrize("still_full", [False, True])
def test_replica_that_failed_on_a_full_disk_is_retried_once_there_is_room(still_full):
    failed = ShardCopy("logs", "0", "UNASSIGNED", why="ALLOCATION_FAILED", since=healthy().now)
    disks = FullDisks(exhausted=("c-es-all-0",) * still_full)
    observed = replace(with_cluster(healthy(), copies=(failed,)), reported_full=True, full_disks=disks)
    assert next_calls(observed) == [RetryAllocation()] * (not still_full)
