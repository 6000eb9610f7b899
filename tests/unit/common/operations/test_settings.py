"""The annotations that stand in for fields. An invalid one is reported, and starts or stops nothing."""

import dataclasses

import pytest

from common.kube.objects import HIBERNATED_REPLICAS, ObjectMeta, StatefulSet
from common.operations.settings import Operations, read_operations
from common.resources.kind import CustomResource
from etcd_operator.api import v1

KIND = dataclasses.replace(v1.KIND, operations="annotations")
STOPPED = StatefulSet(metadata=ObjectMeta(name="db", annotations={HIBERNATED_REPLICAS: "2"}))


def read(*stateful_sets, **annotations):
    metadata = ObjectMeta(
        name="db", annotations={f"triad.dev/{k.replace('_', '-')}": v for k, v in annotations.items()}
    )
    return read_operations(CustomResource(metadata=metadata, kind=KIND, spec=None, status={}), stateful_sets, 7200.0)


def test_no_annotation_changes_nothing():
    assert read() == Operations()


@pytest.mark.parametrize(
    "text", ['[{"schedule": "@daily", "duration": "1h"}]', "- schedule: 0 0 * * *\n  duration: 1h"]
)
def test_windows_are_json_or_yaml(text):
    found = read(maintenance_windows=text)
    assert (found.window.is_closed, found.window.changes_at, found.problems) == (True, 86400, ())


@pytest.mark.parametrize(
    "text",
    [
        "",
        "0 2 * * sat",
        "[{schedule: '* * * * *', duration: 1h, timezone: UTC}]",
        "[{schedule: '* * * * *', duration: soon}]",
        "[" * 2000,
        "[" * 2000 + "]" * 2000,
        " " * 5000 + "[]",
    ],
    ids=lambda text: text[:50],
)
def test_invalid_windows_stay_closed_until_one_is_opened_on_demand(text):
    found = read(maintenance_windows=text)
    assert found.window.is_closed
    assert "triad.dev/maintenance-windows" in found.problems[0].message
    assert not read(maintenance_windows=text, maintenance_until="1970-01-02T00:00:00Z").window.is_closed


@pytest.mark.parametrize("stateful_sets", [(), (STOPPED,)])
def test_invalid_hibernation_keeps_the_current_state(stateful_sets):
    found = read(*stateful_sets, hibernated="yes")
    assert found.hibernation.requested == found.hibernation.stopped == bool(stateful_sets)
    assert "use false or true" in found.problems[0].message


@pytest.mark.parametrize(
    "annotation",
    [
        {"storage_max_size": "10GB"},
        {"storage_max_size": "-1Gi"},
        {"rebalancing": "move"},
        {"maintenance_until": "tomorrow"},
        {"maintenance_until": "2027-13-01T00:00:00Z"},
        {"maintenance_until": "9999-12-31T23:59:59-23:00"},
    ],
)
def test_invalid_value_is_reported_and_ignored(annotation):
    found = read(**annotation)
    assert found == Operations(problems=found.problems)
    assert len(found.problems) == 1
