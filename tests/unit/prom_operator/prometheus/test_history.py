"""A change that would cost a Prometheus its history is rejected. tests/conformance/test_copies.py has whole runs."""

import msgspec
import pytest

from common.keys.user_keys import ACCEPT_RISKS
from common.kube.lookup import Lookup
from common.workload.copies import COPY_OF
from prom_operator.server.full_disks.observation import PodWrites, WriteCounters
from tests.support.prom.deployed import Deployed

HOUR_SECONDS = 3600
DRIVER_ZONE = "topology.ebs.csi.aws.com/zone"


def promoted(**spec):
    world = Deployed(annotations={COPY_OF: "original"}, **spec)
    world.annotate({COPY_OF: None})
    return world


@pytest.mark.parametrize(
    ("spec", "hours", "refused"),
    [
        ({}, 28, False),
        ({}, 30, True),
        ({"retention": "15d"}, 16 * 24, False),
        ({"retention": "15d"}, 17 * 24, True),
        ({"retentionSize": "500MB"}, 1000, False),
        (
            {"additionalArgs": [{"name": "storage.tsdb.retention.time", "value": "1y"}], "retentionSize": "1GB"},
            99,
            False,
        ),
    ],
)
def test_a_replacement_must_keep_what_any_server_with_its_retention_could_have(spec, hours, refused):
    world = promoted(**spec)
    counters = WriteCounters(0, 1, oldest_sample=world.time - hours * HOUR_SECONDS)
    plan = world.plan_with(writes=(PodWrites("prometheus-x-0", False, counters),))
    assert plan.reasons[0].code == ("HistoryExpires" if refused else "Recreating")


def test_a_copy_stays_one_until_the_age_of_its_samples_is_known():
    plan = promoted().plan_with(writes=(PodWrites("prometheus-x-0"),))
    assert (plan.reasons[0].code, plan.refused) == ("HistoryExpires", True)


class TwoZones:
    """A fake API server with a node in each of the zones a and b. The volumes of shard 0 are in a, the others in b."""

    async def get_as(self, resource, namespace, name, type_):
        if resource.kind != "PersistentVolume":
            return None
        term = {"matchExpressions": [{"key": DRIVER_ZONE, "values": ["b" if "shard" in name else "a"]}]}
        spec = {"nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}
        return msgspec.convert({"metadata": {"name": name}, "spec": spec}, type_)

    async def list_(self, resource, namespace, type_):
        labels = ({"topology.kubernetes.io/zone": zone, DRIVER_ZONE: zone} for zone in "ab")
        return [msgspec.convert({"metadata": {"name": one[DRIVER_ZONE], "labels": one}}, type_) for one in labels], ""


@pytest.mark.parametrize("kind", ["Prometheus", "PrometheusAgent"])
@pytest.mark.parametrize(
    ("zones", "accepted", "rejected"),
    [("ab", "", False), ("ba", "", True), ("a", "", True), ("ba", "VolumesInOtherZone", False)],
)
def test_a_shard_is_not_assigned_to_a_zone_without_its_volumes(kind, zones, accepted, rejected):
    world = Deployed(kind, shards=2, annotations={ACCEPT_RISKS: accepted})
    world.accept()
    world.world.lookup = Lookup(TwoZones())
    plan = world.edit(shardingStrategy={"mode": "Topology", "topology": {"values": list(zones)}})
    assert plan.rejects_spec == rejected
    assert rejected == any("shard-1-0 in zone a" in item.message for item in plan.conditions)
