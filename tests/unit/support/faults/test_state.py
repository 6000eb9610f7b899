"""State comparison and random fault schedules."""

from typing import Any

from tests.support.faults.harness import Outcome
from tests.support.faults.schedule import random_rules
from tests.support.faults.state import _REPLACEMENTS, _normalize, differences


def normal(value: Any) -> Any:
    return _normalize(value, _REPLACEMENTS)


def test_run_specific_values_are_ignored() -> None:
    one = {
        "metadata": {"uid": "0fc9ac6d-5a0c-4dd6-b8a4-0d7b0a52a9e4", "name": "x"},
        "data": {"members": "x-0 8e9e05c52164694d 0fc9ac6d-5a0c-4dd6-b8a4-0d7b0a52a9e4 voter\n"},
        "status": {"conditions": [{"type": "A", "lastTransitionTime": "2026-01-01T00:00:00Z"}], "podIP": "127.64.1.10"},
    }
    assert normal(one) == {
        "metadata": {"name": "x"},
        "data": {"members": "x-0 <id> <uid> voter\n"},
        "status": {"conditions": [{"type": "A"}]},
    }


def test_other_differences_are_reported() -> None:
    one = {"StatefulSet/x": {"spec": {"replicas": 3, "args": ["a", "b"]}}, "Pod/x-0": {}}
    other = {"StatefulSet/x": {"spec": {"replicas": 2, "args": ["a", "c"]}}}
    assert differences(one, other) == [
        "Pod/x-0: {} != None",
        "StatefulSet/x.spec.args[1]: 'b' != 'c'",
        "StatefulSet/x.spec.replicas: 3 != 2",
    ]
    assert differences(one, one) == []


def test_extra_creates_and_deletes_are_reported() -> None:
    undisturbed = Outcome({("created", "Pod", "x-0"): 1}, (), 0)
    outcome = Outcome({("created", "Pod", "x-0"): 2, ("deleted", "Pod", "x-0"): 1}, (), 1)
    assert outcome.more_than(undisturbed) == [
        "Pod/x-0 was created 2 times, undisturbed 1", "Pod/x-0 was deleted 1 times, undisturbed 0",
    ]  # fmt: skip
    assert undisturbed.more_than(outcome) == []


def test_schedules_are_deterministic_and_use_every_fault() -> None:
    assert random_rules(7) == random_rules(7) != random_rules(8)
    used = {type(rule.fault).__name__ for seed in range(100) for rule in random_rules(seed)}
    assert used == {
        "Refuse", "Hang", "Slow", "Cut", "Stop", "Stale", "Lag", "Repeat", "Shuffle", "End", "Lose",
    }  # fmt: skip
