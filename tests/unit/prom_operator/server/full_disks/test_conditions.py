"""The conditions for a Prometheus that cannot write. tests/e2e/full_disks fills the volumes of real ones."""

import asyncio

import pytest
from msgspec.structs import replace

from common.control.key import Key
from common.control.plan import Condition
from prom_operator.api.v1 import KIND
from prom_operator.prometheus.analyze import analyze
from prom_operator.server.full_disks.observation import PodWrites, WriteCounters
from prom_operator.server.workload.observation import ServerPod
from tests.support.prom.observations import Cluster, prometheus
from tests.unit.prom_operator.server.rollout.test_stuck_pods import deleted, rolling

POD = "prometheus-p-0"
STORAGE = {"volumeClaimTemplate": {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}}
FULL = Condition("DisksHaveRoom", "False", "VolumeFull", "as reported")


def after(*readings):
    writes = PodWrites(POD)
    for reading in readings:
        writes = writes.unanswered("no answer") if reading is None else writes.answered(WriteCounters(*reading))
    return (writes,)


def plan(cluster, **fields):
    key = Key(KIND.key, "default", "p")
    observed = asyncio.run(cluster.operator.observe(key, cluster.world.resource(key), cluster.world))
    return analyze(replace(observed, **{"pods": (ServerPod(ordinal=0, name=POD, uid="1", ready=True),), **fields}))


def conditions(**fields):
    return {c.type: c for c in plan(Cluster(prometheus(storage=STORAGE)), **fields).conditions}


@pytest.mark.parametrize(
    ("pods", "storage", "readings"),
    [
        ("CC", STORAGE, ((0, 5), (2, 7))),
        ("CC", STORAGE, ((2, 7), (2, 9))),  # it failed before the operator started
        ("AC", STORAGE, ((0, 5), (2, 7))),
        ("bC", STORAGE, ((0, 5), (2, 7))),  # it blocks the rollout
        ("CC", {"emptyDir": {}}, ((0, 5), (2, 7), (2, 9))),
        ("CC", {"ephemeral": STORAGE}, ((0, 5), (2, 7), (2, 9))),
    ],
)
def test_failed_writes_alone_restart_no_pod(pods, storage, readings):
    assert deleted(plan(rolling(pods, storage=storage), writes=after(*readings))) == []


@pytest.mark.parametrize(
    "fields",
    [
        {"writes": after((0, 5), (2, 7))},
        {"writes": after((0, 5), (2, 7), (2, 7))},  # nothing tried to write since
        {"writes": after((0, 5), (2, 7), None, None, None)},
        {"writes": (), "out_of_space": (POD,)},
    ],
)
def test_server_that_cannot_write_is_not_available(fields):
    available = conditions(**fields)["Available"]
    assert (available.status, available.reason) == ("False", "VolumeFull")
    assert f"PVC prometheus-p-db-{POD}" in available.message


def test_successful_writes_end_the_report_and_warn_of_the_damaged_log():
    found = conditions(writes=after((0, 5), (2, 7), (2, 9)), reported=(FULL,))
    assert (found["DisksHaveRoom"].status, found["AtRisk"].reason) == ("True", "WALRepairPending")
    restarted = conditions(writes=after((0, 1)), reported=tuple(found.values()))
    assert restarted["AtRisk"].status == "False"


@pytest.mark.parametrize("readings", [(), ((2, 7),)])
def test_restart_of_the_operator_keeps_the_report(readings):
    assert conditions(writes=after(*readings), reported=(FULL,))["DisksHaveRoom"] == FULL


@pytest.mark.parametrize(("pods", "status"), [("xC", "False"), ("-C", "False"), ("cC", "False"), ("CC", "True")])
def test_report_stays_until_the_restarted_pod_is_ready(pods, status):
    found = plan(rolling(pods, storage=STORAGE), writes=after((0, 5)), reported=(FULL,)).conditions
    assert [condition.status for condition in found if condition.type == "DisksHaveRoom"] == [status]


def test_server_without_pods_is_no_evidence_of_room():
    assert conditions(pods=(), writes=(), reported=(FULL,))["DisksHaveRoom"].status == "Unknown"


def test_pod_that_cannot_be_checked_is_reported():
    assert "DisksHaveRoom" not in conditions(writes=after(None, None))
    assert conditions(writes=after(None, None, None))["DisksHaveRoom"].reason == "WritesNotChecked"
