"""Judging PVCs and StorageClasses."""

import pytest

from common.cli.doctor.storage import DEFAULT_ANNOTATIONS, default_class, judge_claims, judge_class
from common.text import epoch

NOON = "2026-01-01T12:00:00Z"


def claim(phase, capacity="2Gi"):
    return {
        "metadata": {"name": "data-db-0", "namespace": "shop", "creationTimestamp": NOON},
        "spec": {"storageClassName": "fast", "resources": {"requests": {"storage": "2Gi"}}},
        "status": {"phase": phase, "capacity": {"storage": capacity}},
    }


@pytest.mark.parametrize(
    ("found", "event", "age", "result"),
    [
        (claim("Bound"), ("Warning", "ProvisioningFailed"), 10, "ok"),
        (claim("Bound", "1Gi"), ("Warning", "VolumeResizeFailed"), 10, "warning"),
        (claim("Lost"), None, 10, "failed"),
        (claim("Pending"), ("Normal", "ExternalProvisioning"), 10, "warning"),
        (claim("Pending"), ("Normal", "ExternalProvisioning"), 3600, "failed"),
        (claim("Pending"), ("Normal", "WaitForFirstConsumer"), 3600, "warning"),
        (claim("Pending"), ("Normal", "FailedBinding"), 10, "failed"),
        (claim("Pending"), None, 3600, "failed"),
    ],
)
def test_claims(found, event, age, result):
    events = [{"type": event[0], "reason": event[1]}] if event else []
    assert [finding.result for finding in judge_claims([(found, events)], epoch(NOON) + age)] == [result]


def test_a_class_without_an_object_fails_only_if_a_volume_is_missing():
    assert judge_class("fast", [], [claim("Bound")]).result == "warning"
    assert judge_class("fast", [], [claim("Bound"), claim("Pending")]).result == "failed"


def test_the_newest_default_class_wins():
    marked = {"annotations": {DEFAULT_ANNOTATIONS[0]: "true"}}
    classes = [("old", "2024", marked), ("new", "2025", marked), ("unmarked", "2026", {})]
    assert default_class([{"metadata": {"name": n, "creationTimestamp": t, **m}} for n, t, m in classes]) == "new"


def test_suggested_command_has_the_namespace():
    (finding,) = judge_claims([(claim("Pending"), [{"type": "Normal", "reason": "WaitForFirstConsumer"}])], epoch(NOON))
    assert "`kubectl -n shop describe pod`" in finding.remedy


def test_the_newest_event_explains_a_pending_pvc():
    newest_first = [{"type": "Warning", "message": "quota"}, {"type": "Warning", "message": "timeout"}]
    (finding,) = judge_claims([(claim("Pending"), newest_first)], epoch(NOON))
    assert finding.message.endswith(": quota")
