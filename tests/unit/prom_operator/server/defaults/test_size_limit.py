"""The size limit of a new Prometheus, and the report that it shortens the retention."""

import pytest

from common.sdk import Condition
from prom_operator.server.full_disks.observation import PodWrites, WriteCounters
from tests.support.prom.deployed import STORAGE, Deployed, condition
from tests.support.prom.observations import NO_SAFE_DEFAULTS, find_applied, parsed_config
from tests.support.prom.operations import disrupted
from tests.unit.prom_operator.cli.test_forecast import claim, predict

HOUR = 3600


def section(plan):
    return parsed_config(plan, "x")["storage"]["tsdb"]["retention"]


def flags(world):
    container = find_applied(world.next_plan(), "StatefulSet", world.name)["spec"]["template"]["spec"]["containers"][0]
    return [arg.removeprefix("--storage.tsdb.retention.") for arg in container["args"] if "retention" in arg]


def resize(world, ordinal, requested, capacity=None):
    """Change a PVC, and return the limit after the operator has recorded it."""
    pvc = world.pvcs[f"{world.name}-{ordinal}"]
    spec = {**pvc["spec"], "resources": {"requests": {"storage": requested}}}
    world.put({**pvc, "spec": spec, "status": {"phase": "Bound", "capacity": {"storage": capacity or requested}}})
    return section(world.annotate(dict(world.next_plan().annotations)))["size"]


def test_the_limit_follows_all_volumes_without_a_restart():
    world = Deployed()
    assert resize(world, 0, "1Gi") == "819MB"
    assert resize(world, 0, "2Gi") == "819MB"
    assert resize(world, 1, "2Gi", capacity="1Gi") == "819MB"
    assert resize(world, 1, "2Gi") == "1638MB"
    assert disrupted(world, world.next_plan()) == []
    assert resize(world, 1, "1Gi") == "1638MB", "a replaced volume must not cost the other replica its samples"


def test_with_automatic_growth_the_limit_follows_the_largest_volume():
    world = Deployed(annotations={"triad.dev/storage-max-size": "10Gi"})
    assert [resize(world, 0, size) for size in ("1Gi", "2Gi")] == ["819MB", "1638MB"]


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"version": "v3.5.0"}, ["time=24h", "size=819MB"]),
        ({"version": "v3.5.0", "retention": "0d"}, ["time=15d", "size=819MB"]),
        ({"version": "v3.5.0", "retentionSize": "5GB"}, ["size=5GB"]),
        ({"serviceMonitorSelector": None}, ["time=15d", "size=819MB"]),
        ({"version": "v3.5.0", "annotations": NO_SAFE_DEFAULTS}, ["time=24h"]),
    ],
)
def test_the_limit_is_a_flag_where_the_file_cannot_have_it(spec, expected):
    assert flags(Deployed(**spec)) == expected


def test_a_volume_that_starts_with_data_gets_no_limit():
    spec = {**STORAGE["volumeClaimTemplate"]["spec"], "dataSource": {"kind": "PersistentVolumeClaim", "name": "old"}}
    assert section(Deployed(storage={"volumeClaimTemplate": {"spec": spec}}).next_plan()) == {"time": "24h"}


def test_a_restored_server_gets_no_limit():
    world = Deployed(annotations={"triad.dev/safe-defaults": "availability,retention"})
    world.orphan_pods()
    for pvc in world.pvcs.values():
        world.put({**pvc, "metadata": {**pvc["metadata"], "annotations": {"triad.dev/restore-state": "Complete"}}})
    assert section(world.next_plan()) == {"time": "24h"}


@pytest.mark.parametrize(
    ("deletions", "hours", "reported", "shortened"),
    [(0, 2, False, False), (1, 2, False, True), (0, 2, True, True), (1, 25, True, False)],
    ids=["young", "deleted", "restarted", "complete again"],
)
def test_a_shortened_retention_is_reported(deletions, hours, reported, shortened):
    world = Deployed()
    counters = WriteCounters(0, 5, size_deletions=deletions, oldest_sample=world.time - hours * HOUR)
    before = (Condition("RetentionFits", "False", "RetentionShortened", ""),) if reported else ()
    plan = world.plan_with(writes=tuple(PodWrites(pod).answered(counters) for pod in world.pods), reported=before)
    assert ("RetentionFits" in [found.type for found in plan.conditions]) == shortened
    if shortened:
        assert "less than the retention of 24h" in condition(plan, "RetentionFits").message


@pytest.mark.parametrize(("version", "restarts"), [("v3.5.0", 2), ("v3.14.0", 0)])
def test_plan_predicts_the_limit_of_larger_volumes(version, restarts):
    result = predict({"storage": claim("2Gi")}, version=version)
    assert len(result.restarts) == restarts
    assert any(message.startswith("The oldest samples are deleted beyond 1.6") for message in result.messages)
