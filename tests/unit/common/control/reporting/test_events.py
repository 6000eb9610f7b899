import asyncio
from typing import Any, cast

import pytest

from common.control.plan import Condition, Plan
from common.control.reporting.events import MAX_CONCURRENT_WRITES, EventRecorder, event_manifest, record_conditions
from common.kube.objects import ObjectMeta
from common.resources.kind import CustomResource
from tests.toy.operator import BOX


class FakeRecorder:
    """Collects events instead of writing them."""

    def __init__(self) -> None:
        self.recorded: list[tuple[str, str, str]] = []

    def record(self, about: CustomResource, level: str, reason: str, action: str, note: str) -> None:
        self.recorded.append((level, reason, note))


def events(before: list[dict[str, Any]], *conditions: Condition) -> list[tuple[str, str, str]]:
    recorder = FakeRecorder()
    box = CustomResource(kind=BOX, metadata=ObjectMeta(name="b"), spec=None, status={"conditions": before})
    record_conditions(cast(EventRecorder, recorder), box, Plan(conditions=conditions))
    return recorder.recorded


UP = {"type": "Available", "status": "True", "reason": "Ready"}
FINE = {"type": "Degraded", "status": "False", "reason": "Healthy"}
DOWN = Condition("Available", "False", "QuorumLost", "1 of 3 members answers")


def test_unavailability_is_a_warning_only_after_being_available():
    assert events([UP], DOWN) == [("Warning", "QuorumLost", "Available is False: 1 of 3 members answers")]
    assert events([], DOWN) == []
    assert [level for level, _, _ in events([FINE], DOWN)] == ["Normal"]


def test_recovery_is_a_normal_event():
    down = {"type": "Available", "status": "False", "reason": "QuorumLost"}
    assert events([down], Condition("Available", "True", "Ready")) == [("Normal", "Ready", "Available is True")]


@pytest.mark.parametrize(
    ("condition", "level"),
    [
        (Condition("Degraded", "True", "MembersDown"), "Warning"),
        (Condition("Accepted", "False", "InvalidSpec"), "Warning"),
        (Condition("Reconciled", "False", "InvalidMonitor"), "Warning"),
        (Condition("Progressing", "False", "Settled"), "Normal"),
    ],
)
def test_event_level_depends_on_the_condition_type(condition, level):
    assert [event[0] for event in events([UP], condition)] == [level]


def test_an_unchanged_condition_emits_no_event():
    assert events([UP], Condition("Available", "True", "Ready", "other words")) == []


@pytest.mark.parametrize("note", ["a" * 1025, "ä" * 600, "a" + "語" * 400])
def test_a_long_note_is_truncated_to_1024_bytes(note: str) -> None:
    recorded = event_manifest(
        "toy", BOX.resource, ObjectMeta(name="b", namespace="a"), "Normal", "Filled", "Fill", note, 0.0
    )["note"]
    assert 1000 < len(recorded.encode()) <= 1024
    assert recorded.endswith("…")
    assert note.startswith(recorded[:-1])


def test_the_event_of_a_cluster_scoped_object_is_in_the_default_namespace():
    event = event_manifest("toy", BOX.resource, ObjectMeta(name="b"), "Normal", "Filled", "Fill", "", 0.0)
    assert (event["metadata"]["namespace"], event["regarding"]["namespace"]) == ("default", "")


def test_an_outage_is_one_warning():
    recorded = events([UP, FINE], DOWN, Condition("Degraded", "True", "MembersDown"))
    assert [(level, reason) for level, reason, _ in recorded] == [("Warning", "QuorumLost"), ("Normal", "MembersDown")]


def test_an_incident_is_a_warning_again_only_if_it_gets_worse():
    degraded = {"type": "Degraded", "status": "True", "reason": "MembersDown"}
    recorded = events([degraded], Condition("Degraded", "True", "Replacing"), Condition("DataLost", "True", "NoData"))
    assert [level for level, _, _ in recorded] == ["Normal", "Warning"]


async def test_a_backlog_of_events_is_written_in_order_by_a_few_tasks():
    written = []

    class SlowClient:
        async def create(self, event):
            written.append(event["note"])
            await asyncio.sleep(0)

    recorder = EventRecorder(SlowClient(), "box-operator")
    box = CustomResource(kind=BOX, metadata=ObjectMeta(name="b"), spec=None, status={})
    tasks = len(asyncio.all_tasks())
    for batch in ("first", "second"):
        messages = [f"{batch} {number}" for number in range(100)]
        for note in (*messages, messages[0]):
            recorder.record(box, "Normal", "Applied", "Applied", note)
        assert len(asyncio.all_tasks()) == tasks + MAX_CONCURRENT_WRITES
        await recorder.close()
        assert written == messages
        written.clear()
