"""Nearly full volumes grow up to the size in an annotation."""

import pytest

from common.control.objects.storage import GrowClaim
from common.features.volumes.observation import StorageClasses
from prom_operator.server.full_disks.observation import PodWrites, WriteCounters
from tests.support.prom.deployed import CLOSED, Deployed, actions, condition

MAX_SIZE = "triad.dev/storage-max-size"
ROOM = "VolumesHaveRoom"


def plan(*mebibytes, kind="Prometheus", annotations=None, **fields):
    world = Deployed(kind)
    world.annotate({MAX_SIZE: "10Gi", **CLOSED} if annotations is None else annotations)
    readings = (WriteCounters(0, 1, used and used << 20) for used in mebibytes)
    writes = tuple(PodWrites(pod).answered(reading) for pod, reading in zip(world.pods, readings, strict=False))
    return world.plan_with(**{"writes": writes, **fields})


def grown(plan_):
    return [(call.claim[-1], call.size) for call in actions(plan_, GrowClaim)]


@pytest.mark.parametrize("kind", ["Prometheus", "PrometheusAgent"])
def test_only_the_nearly_full_volume_grows_and_it_waits_for_no_window(kind):
    result = plan(700, 720, kind=kind)
    assert grown(result) == [("1", "1536Mi")]
    assert result.metrics["volume_usage_ratio"] == pytest.approx(720 / 10240, abs=1e-5)


@pytest.mark.parametrize("annotations", [{}, {MAX_SIZE: "large"}])
def test_without_a_valid_limit_the_usage_is_only_exported(annotations):
    result = plan(1000, 512, annotations=annotations)
    assert grown(result) == []
    assert result.metrics["volume_usage_ratio"] == pytest.approx(1000 / 1024, abs=1e-5)


@pytest.mark.parametrize(
    "fields", [{"annotations": {MAX_SIZE: "1Gi"}}, {"storage_classes": StorageClasses(fixed=frozenset({"standard"}))}]
)
def test_a_volume_that_cannot_grow_is_reported(fields):
    result = plan(900, **fields)
    assert (grown(result), condition(result, ROOM).reason) == ([], "MaxSizeReached")


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ({}, "Upgrade Prometheus"),
        ({"kind": "Alertmanager"}, "only Prometheus"),
        ({"writes": (PodWrites("prometheus-x-0", problem="spec.listenLocal is set"),)}, "spec.listenLocal"),
    ],
)
def test_an_annotation_without_effect_is_reported(fields, text):
    found = condition(plan(None, **fields), ROOM)
    assert (found.status, found.reason) == ("False", "UsageNotKnown")
    assert text in found.message


def test_a_change_of_size_alone_does_not_mean_that_writes_succeed_again():
    writes = PodWrites("p").answered(WriteCounters(0, 5, 1)).answered(WriteCounters(2, 7, 2))
    assert writes.answered(WriteCounters(2, 7, 1)).failing
