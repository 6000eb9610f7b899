"""The gauges that plans report."""

import pytest

from common.control.admission import OperationStatus
from common.control.metrics import ClusterMetrics
from common.control.plan import Condition, Plan


def test_an_application_gauge_is_exported_once_its_operator_adds_it():
    metrics = ClusterMetrics()
    metrics.update(("kind", "ns", "db"), {"snapshot_size_bytes": 1.0, "etcd_database_bytes": 2.0})
    assert [family.name for family in metrics.collect()] == ["triad_snapshot_size_bytes"]
    metrics.add_gauges({"etcd_database_bytes": "Database size."})
    assert [family.name for family in metrics.collect()] == ["triad_snapshot_size_bytes", "triad_etcd_database_bytes"]


def samples_after(*plans):
    metrics = ClusterMetrics()
    for plan in plans:
        metrics.report(("kind", "ns", "db"), plan)
    return {sample.name: sample for family in metrics.collect() for sample in family.samples}


def test_a_gauge_of_a_schedule_has_its_task_and_name_as_labels():
    (sample,) = samples_after(Plan(metrics={"schedule_failing/copy/hourly": 1.0, "Probe/rejected": 2.0})).values()
    assert sample.labels == {"kind": "kind", "namespace": "ns", "name": "db", "task": "copy", "schedule": "hourly"}


def test_a_refused_plan_updates_the_gauges_that_it_has_and_keeps_the_others():
    accepted = Plan(metrics={"snapshot_size_bytes": 1.0, "copy_failing": 1.0})
    samples = samples_after(accepted, Plan(metrics={"snapshot_size_bytes": 2.0}, refused=True))
    assert samples["triad_snapshot_size_bytes"].value == 2
    assert samples["triad_copy_failing"].value == 1


DOWN = Plan(conditions=(Condition("Available", "False", "NoLeader"),))
SERVING = Plan(conditions=(Condition("Available", "True", "Serving"),))


@pytest.mark.parametrize(
    "before",
    [
        Plan(conditions=DOWN.conditions, operations=(OperationStatus(type="Create", state="Running"),)),
        Plan(conditions=DOWN.conditions, metrics={"cluster_hibernated": 1.0}),
    ],
)
def test_a_cluster_is_starting_until_it_first_serves(before):
    assert list(samples_after(before, DOWN, DOWN)) == ["triad_cluster_starting"]
    assert samples_after(before, DOWN, SERVING, DOWN) == {}


def test_an_outage_that_a_new_leader_finds_is_no_start():
    assert samples_after(DOWN) == {}
