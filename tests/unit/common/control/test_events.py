from typing import Any, cast

import pytest

from common.control.events import EventRecorder, event_manifest, record_conditions
from common.control.plan import Condition, Plan
from common.kube.objects import ObjectMeta
from common.resources.kind import CustomResource
from tests.toy.operator import BOX


class Notebook:
    """Writes down what would become an event."""

    def __init__(self) -> None:
        self.told: list[tuple[str, str, str]] = []

    def record(self, about: CustomResource, level: str, reason: str, action: str, note: str) -> None:
        self.told.append((level, reason, note))


def events(before: list[dict[str, Any]], *conditions: Condition) -> list[tuple[str, str, str]]:
    notebook = Notebook()
    box = CustomResource(kind=BOX, metadata=ObjectMeta(name="b"), spec=None, status={"conditions": before})
    record_conditions(cast(EventRecorder, notebook), box, Plan(conditions=conditions))
    return notebook.told


UP = {"type": "Available", "status": "True", "reason": "Ready"}
FINE = {"type": "Degraded", "status": "False", "reason": "Healthy"}
DOWN = Condition("Available", "False", "QuorumLost", "1 of 3 members answers")


def test_service_that_stops_is_a_warning_and_service_that_has_not_begun_is_none():
    assert events([UP], DOWN) == [("Warning", "QuorumLost", "Available is False: 1 of 3 members answers")]
    assert events([], DOWN) == []
    assert [level for level, _, _ in events([FINE], DOWN)] == ["Normal"]


def test_recovery_is_told_as_normal():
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
def test_what_is_bad_depends_on_the_condition(condition, level):
    assert [told[0] for told in events([UP], condition)] == [level]


def test_what_was_told_before_is_not_told_again():
    assert events([UP], Condition("Available", "True", "Ready", "other words")) == []


@pytest.mark.parametrize("note", ["a" * 1025, "ä" * 600, "a" + "語" * 400])
def test_a_long_note_is_cut_to_what_the_api_server_takes_which_counts_bytes(note: str) -> None:
    told = event_manifest(
        "toy", BOX.resource, ObjectMeta(name="b", namespace="a"), "Normal", "Filled", "Fill", note, 0.0
    )["note"]
    assert 1000 < len(told.encode()) <= 1024
    assert told.endswith("…")
    assert note.startswith(told[:-1])


def test_an_outage_is_one_warning():
    told = events([UP, FINE], DOWN, Condition("Degraded", "True", "MembersDown"))
    assert [(level, reason) for level, reason, _ in told] == [("Warning", "QuorumLost"), ("Normal", "MembersDown")]


def test_an_incident_is_a_warning_again_only_if_it_gets_worse():
    degraded = {"type": "Degraded", "status": "True", "reason": "MembersDown"}
    told = events([degraded], Condition("Degraded", "True", "Replacing"), Condition("DataLost", "True", "NoData"))
    assert [level for level, _, _ in told] == ["Normal", "Warning"]
